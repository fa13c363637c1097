// One 802.11a ad hoc channel of ns-3, in real time, between the tap devices tap0 ... of this network namespace.
//
//     channel STATIONS RATE_MBIT_S
//
// Each line of its input, "ONE OTHER DB", sets the loss between two stations. It ends with its input. Once a second it
// prints the time since 1970, the seconds for which stations have sent, and by how much it has lagged at most.
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <ns3/core-module.h>
#include <ns3/mobility-module.h>
#include <ns3/propagation-module.h>
#include <ns3/wifi-module.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <chrono>
#include <random>

using namespace ns3;

namespace {

constexpr size_t kEthernetHead = 14;
constexpr double kInRangeDb = 60;

std::vector<pollfd> inputs;  // the taps, and then the standard input
double sending_s = 0;

double Seconds1970() {
  return std::chrono::duration<double>(std::chrono::system_clock::now().time_since_epoch()).count();
}

void CountState(Time, Time lasted, WifiPhyState state) {
  if (state == WifiPhyState::TX) sending_s += lasted.GetSeconds();
}

// ns-3's own TapBridge does not work in Debian's build, so this program opens the taps.
int OpenTap(int station) {
  ifreq request{};
  request.ifr_flags = IFF_TAP | IFF_NO_PI;
  snprintf(request.ifr_name, IFNAMSIZ, "tap%d", station);
  const int tap = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (tap < 0 || ioctl(tap, TUNSETIFF, &request) != 0) {
    perror("no tap device");
    exit(1);
  }
  return tap;
}

bool GiveToHost(Ptr<NetDevice> radio, Ptr<const Packet> packet, uint16_t type, const Address& from, const Address& to,
                NetDevice::PacketType audience) {
  if (audience == NetDevice::PACKET_OTHERHOST) return true;
  std::vector<uint8_t> frame(kEthernetHead + packet->GetSize());
  Mac48Address::ConvertFrom(to).CopyTo(&frame[0]);
  Mac48Address::ConvertFrom(from).CopyTo(&frame[6]);
  frame[12] = type >> 8;
  frame[13] = type & 0xff;
  packet->CopyData(&frame[kEthernetHead], packet->GetSize());
  return write(inputs[radio->GetNode()->GetId()].fd, frame.data(), frame.size()) > 0;
}

void TakeFromHost(int station, Ptr<NetDevice> radio, Time after) {
  uint8_t frame[4096];
  ssize_t length;
  while ((length = read(inputs[station].fd, frame, sizeof frame)) > ssize_t(kEthernetHead)) {
    Mac48Address to;
    to.CopyFrom(frame);
    const auto packet = Create<Packet>(frame + kEthernetHead, length - kEthernetHead);
    const uint16_t type = frame[12] << 8 | frame[13];
    Simulator::ScheduleWithContext(station, after, &NetDevice::Send, radio, packet, Address(to), type);
  }
}

// Returns false at the end of the input.
bool TakeLosses(const NodeContainer& stations, Ptr<MatrixPropagationLossModel> losses) {
  static std::string unread;
  char bytes[4096];
  const ssize_t length = read(STDIN_FILENO, bytes, sizeof bytes);
  if (length <= 0) return false;
  unread.append(bytes, length);
  for (size_t end; (end = unread.find('\n')) != std::string::npos; unread.erase(0, end + 1)) {
    int one, other;
    double loss_db;
    std::istringstream(unread.substr(0, end)) >> one >> other >> loss_db;
    losses->SetLoss(stations.Get(one)->GetObject<MobilityModel>(), stations.Get(other)->GetObject<MobilityModel>(),
                    loss_db);
  }
  return true;
}

NetDeviceContainer InstallRadios(NodeContainer& stations, Ptr<PropagationLossModel> losses, const std::string& rate) {
  const auto channel = CreateObject<YansWifiChannel>();
  channel->SetPropagationLossModel(losses);
  channel->SetPropagationDelayModel(CreateObject<ConstantSpeedPropagationDelayModel>());
  YansWifiPhyHelper phy;
  phy.SetChannel(channel);
  WifiMacHelper mac;
  mac.SetType("ns3::AdhocWifiMac");
  WifiHelper wifi;
  wifi.SetStandard(WIFI_STANDARD_80211a);
  wifi.SetRemoteStationManager("ns3::ConstantRateWifiManager", "DataMode", StringValue("OfdmRate" + rate + "Mbps"));
  return wifi.Install(phy, mac, stations);  // station n gets the address 00:00:00:00:00:(n + 1)
}

}  // namespace

int main(int, char** arguments) {
  const int count = std::stoi(arguments[1]);
  NodeContainer stations(count);
  MobilityHelper().Install(stations);
  const auto losses = CreateObject<MatrixPropagationLossModel>();
  losses->SetDefaultLoss(kInRangeDb);
  const NetDeviceContainer radios = InstallRadios(stations, losses, arguments[2]);
  Config::ConnectWithoutContext("/NodeList/*/DeviceList/*/$ns3::WifiNetDevice/Phy/State/State",
                                MakeCallback(CountState));
  for (int station = 0; station < count; station++) {
    inputs.push_back({OpenTap(station), POLLIN, 0});
    radios.Get(station)->SetPromiscReceiveCallback(MakeCallback(GiveToHost));
  }
  inputs.push_back({STDIN_FILENO, POLLIN, 0});
  std::cout << "ready" << std::endl;

  std::minstd_rand chance;
  const double began_s = Seconds1970();
  double told_s = began_s, lag_s = 0;
  while (true) {
    poll(inputs.data(), inputs.size(), 1);
    const double step_s = std::max(Seconds1970() - began_s - Simulator::Now().GetSeconds(), 0.0);
    lag_s = std::max(lag_s, step_s);
    for (int station = 0; station < count; station++) {
      // At a random moment of the step, or all that one look finds would collide.
      const double after_s = std::uniform_real_distribution<double>(0, step_s)(chance);
      if (inputs[station].revents) TakeFromHost(station, radios.Get(station), Seconds(after_s));
    }
    Simulator::Stop(Seconds(step_s));
    Simulator::Run();
    if (inputs[count].revents && !TakeLosses(stations, losses)) _exit(0);
    if (Seconds1970() >= told_s + 1) {
      told_s = Seconds1970();
      std::cout << std::fixed << told_s << ' ' << sending_s << ' ' << lag_s << std::endl;
      sending_s = lag_s = 0;
    }
  }
}
