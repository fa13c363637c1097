/**
 * The frames that server and page exchange. The messages' bodies are those of docs/reference/messages. Metres, seconds,
 * radians.
 */

/** In a building, a position is a point of the plane of building.js. */
export type Point = [number, number];
export type Mode = "arrived" | "holding" | "moving" | "retreating" | "waiting" | "yielding";
export type Role = "base_station" | "robot" | "router" | "tracked_agent";

export interface Mission {
  team: string;
  roster: { name: string; role: Role; start: Point }[];
  routers: { [name: string]: Point };
  links: "sight" | "radio";
  signal_scale: SignalScale;
  /** Of each robot. */
  radii_m: { [name: string]: number };
  footprints?: { [name: string]: Point[] };
  zones: Zone[];
  /** Empty without a crew. */
  crew: { [name: string]: { speed_m_s: number; simulated: boolean; has_peer: boolean } };
  agent_radius_m: number;
  agent_speed_m_s: number;
  duration_s: number | null;
  epoch_unix_s: number;
  /** The robots whose bodies Sightline simulates. */
  built_in: string[];
  /** Which agents are robots, and whether any is a person. */
  naming: { robots: string[]; has_persons: boolean };
  /** The cause of a hold-up → its words; agents/core/hold_ups.py describes them. */
  hold_ups: {
    [cause: string]: { one: string; after_name: string; has_place: boolean; joined_by: string; makes_rest: boolean };
  };
}

/** One polygon of a keep-out zone or a speed zone; planning/world/shown_zone.py describes it. */
export interface Zone {
  outline: Point[];
  holes: Point[][];
  keeps_out: boolean;
  label: string;
  middle: Point;
}

export interface FloorRings {
  outer: Point[];
  holes: Point[][];
  unexplored: Point[][];
  unexplored_holes: Point[][];
}

/** In a building, the map's own rings are those of layer 0. */
export interface FloorMap extends FloorRings {
  name: string;
  rooms: MapRoom[];
  building: MapBuilding | null;
  layers: (FloorRings & { layer: number })[];
}

export interface Flight {
  /** From the foot to the head. */
  path: Point[];
  foot: number;
  head: number;
  width_m: number;
}

export interface MapBuilding {
  storeys: { name: string; elevation_m: number }[];
  flights: Flight[];
  lifts: { outline: Point[]; storeys: number[]; kind?: string }[];
  middle_x_m: number;
}

export interface MapRoom {
  name: string;
  outline: Point[];
}

/** The picture that the map was made from. */
export interface PlanFrame {
  kind: "plan";
  /** In base64. */
  webp: string;
  /** Left, bottom, right and top, metres. */
  bounds: [number, number, number, number];
  storey: number;
}

export type AreaKind = "obstacle" | "thin" | "blocked" | "closed" | "floor" | "opened" | "doubted" | "seen_through";

/** Where the building differs from its plan. */
export interface MapArea {
  kind: AreaKind;
  outline: Point[];
  holes?: Point[][];
  /** The edges that are walls, counted through the outline and then the holes. */
  walls?: number[];
  since_s?: number;
}

export interface RevisionFrame {
  kind: "revision";
  time_s: number;
  removed: number[];
  added: MapArea[];
}

/** Whether a person is believed to be in contact. */
export interface Contact {
  /** Null: nobody can tell. */
  holds: boolean | null;
  /** The mission time since which this state has lasted. */
  since_s: number;
  by_map: boolean;
  /** The evidence against the team's report of a chain; empty if there is none. */
  doubt: string;
}

export interface ContactFrame {
  kind: "contact";
  time_s: number;
  team: Contact;
  persons: { [name: string]: Contact };
  /** Empty without a crew. */
  states: { [name: string]: PersonState };
  /** In a replay, what the review says of a break at this time. */
  reviewed: string;
}

export interface Instruction {
  what: "hold" | "go" | "leave" | "meet" | "go_on" | "prefer" | "mayday" | "free" | "close" | "open" | "locate";
  robot: string | null;
  place: Point | null;
  agent?: string | null;
}

export interface OrderInForce {
  order: Instruction;
  /** The orders behind this entry. Taking the entry back ends them. */
  ids: string[];
  unconfirmed?: string[];
  /** The polygon of a `close` or an `open`. */
  area?: Point[];
  /** What a `go_on` has cancelled. */
  taken_back?: Instruction[];
}

/** A robot's own list of the orders, while nobody near it reports the chain. */
export interface OwnOrders {
  kind: "ledger";
  orders: OrderInForce[];
}

export interface Heartbeat {
  kind: "heartbeat";
  mode: Mode;
}

/** What a robot that steers itself does. Empty fields are left out. */
export interface Driving {
  activity: "resting" | "driving" | "waiting" | "blocked" | "stuck";
  limit?: string;
  waits_for?: string;
  passer_by?: boolean;
  in_door?: boolean;
  escorts?: string;
  source?: string;
  reason?: string;
  intention?: Point[];
  clears?: { direction: "down" | "up"; person: string };
  stalled?: boolean;
}

/** All points within a radius of a segment: x and y of each end, and the radius. */
export type Capsule = [number, number, number, number, number];

export interface State {
  kind: "state";
  position: Point;
  velocity: Point;
  mode: Mode;
  target: Point | null;
  path: Point[];
  heading_rad: number | null;
  lost: boolean;
  driving?: Driving | null;
  ground?: { holds?: Capsule[] } | null;
}

export interface Intent {
  kind: "intent";
  position: Point;
  velocity: Point;
  mode: Mode;
  path: Point[];
}

export interface Deployment {
  kind: "deployment";
  authority: { epoch: number; sequence: number };
  placements: { robot: string; spare: boolean }[];
  nodes?: { name: string; position: Point; error_m?: number }[];
}

/** Where a person with steps probably is. */
export interface Track {
  position: Point;
  /** The person is within this distance of the position 95 times in 100. */
  radius_m: number;
  /** The likeliest first. */
  likely: { name: string; chance: number; storey?: string; is_flight?: boolean }[];
  storey: string;
  is_lost: boolean;
  /** For how long the person's steps have not been known. */
  age_s: number;
  path: Point[];
}

export interface Estimate {
  kind: "estimate";
  epoch: number;
  agent: string;
  center: Point | null;
  area_m2: number;
  outline: Point[][];
  age_s: number | null;
  rooms: string[];
  /** The region is at most this far from the centre. */
  within_m: number | null;
  /** The radio that hears the person best; only without a ranging kit. */
  nearest?: { name: string; age_s: number };
  /** Present only for a person with steps. Empty fields are left out. */
  track?: Pick<Track, "position" | "radius_m"> & Partial<Track>;
  /** The answer of the scenario's own estimator, if it has one. */
  estimator?: { name: string; position: Point; radius_m: number | null; outline: Point[][] };
  /** Where the person is, in the words of all views. */
  text: string;
  /** The storeys on which the person may be, first the storey of the centre; empty on a single floor. */
  storeys: string[];
}

export type Evidence = "heard" | "ranged" | "driver" | "map";

export interface ChainLink {
  ends: [string, string];
  sees: boolean | null;
  holds: boolean | null;
  rests_on: Evidence;
  delivery: number | null;
  since_s: number;
}

export type PersonState = "kept" | "at_risk" | "given_up" | "sought" | "outside";

export interface PersonContact {
  agent: string;
  state: PersonState;
  holds: boolean | null;
  rests_on: "measurements" | "map";
  since_s: number;
  links: ChainLink[];
  /** The names from the base station to the person; empty: there is no contact, or the route is unknown. */
  route: string[];
}

/** A gap in the chain, and what is done about it. Empty fields are left out. */
export interface Gap {
  position: Point;
  /** The robot that fell silent last comes first. */
  silent?: { robot: string; position: Point }[];
  closers?: string[];
  closes_in_s?: number | null;
  /** Whether the closers are beyond the gap, so that nobody knows what they do. */
  is_assumed?: boolean;
  agents?: string[];
}

export interface Chain {
  kind: "chain";
  epoch: number;
  leader: string | null;
  holds: boolean | null;
  rests_on: "measurements" | "map";
  since_s: number;
  links: ChainLink[];
  /** As for a person; empty for a crew. */
  route: string[];
  instructions: Instruction[];
  orders?: OrderInForce[];
  pending_orders?: OrderInForce[];
  last_place: Point | null;
  last_place_s: number | null;
  /** Empty without a crew. */
  persons: PersonContact[];
  text: string;
  /** The acting leader of the base station's partition, while that partition has no elected leader. */
  acting?: string | null;
  gap?: Gap | null;
  unheard?: { robot: string; position: Point | null; is_cut_off: boolean }[];
  /** The robots and routers that the chain cannot do without; null: unknown. */
  indispensable?: string[] | null;
  routers?: RouterStatus[];
}

/** Of a router that runs Sightline. */
export interface RouterStatus {
  name: string;
  state: "placed" | "carried" | "put_down";
  is_heard: boolean;
  position: Point | null;
  carrier: string | null;
  /** Present only if the position is an estimate. */
  error_m?: number;
}

export interface Alarm {
  cause: string;
  who: string | null;
  text: string;
  remedy: string;
  since_s: number;
  abated: boolean;
  follows_from?: string | null;
}

export interface Alarms {
  kind: "alarm";
  epoch: number;
  alarms: Alarm[];
  over: Alarm[];
}

export interface Advice {
  kind: "advice";
  agent: string;
  epoch: number;
  what: "go" | "slow" | "wait" | "back";
  for_s: number | null;
  way: Point[];
  valid_for_s: number;
  text: string;
  source?: string;
  reason?: string;
  put_down?: string | null;
}

export interface Battery {
  kind: "battery";
  /** 0: empty; 1: full. */
  charge: number;
  endurance_s: number | null;
  charging: boolean;
}

export type Duty = "in_use" | "being_relieved" | "going_home" | "charging" | "ready" | "empty";

export interface Relief {
  kind: "relief";
  epoch: number;
  robots: { robot: string; charge: number; endurance_s: number | null; duty: Duty }[];
  outlook: "for_good" | "limited" | "unknown";
  lasts_s: number | null;
  text: string;
}

export type Strip = [left: number, right: number, y: number];

export interface Reach {
  kind: "reach";
  pitch_m: number;
  beyond: Strip[];
}

export interface Coverage {
  kind: "coverage";
  epoch: number;
  learned: { places: [x: number, y: number, loss_db: number][] };
  pitch_m: number;
  covered: Strip[];
}

export interface LinkReport {
  kind: "links";
  links: { to: string; delivery: number; signal_dbm?: number | null }[];
}

export interface SignalScale {
  sensitivity_dbm: number;
  /** Any signal has one bar, and one more for each step that it reaches. */
  steps_dbm: number[];
  /** An older report says nothing. */
  void_s: number;
}

/** How well the team receives a person's device. */
export interface SignalFrame {
  kind: "signal";
  scale: SignalScale;
  radio: string;
  signal_dbm: number | null;
}

/** The measurements of a link's two ends, and the latest time at which either end reported a signal. */
export interface Reading {
  signal_dbm: number;
  delivery: number;
  time_s: number;
}

export interface OrderReply {
  kind: "order_reply";
  correlation: string;
  confirmed: string[];
}

/** The beginning of a failure. Its cause is `silent`, or that of an alarm. */
export interface FaultFrame {
  kind: "fault";
  time_s: number;
  cause: string;
  who: string | null;
}

export type Body =
  | OrderReply
  | OwnOrders
  | Heartbeat
  | State
  | Intent
  | Deployment
  | Estimate
  | Chain
  | Alarms
  | Advice
  | Battery
  | Relief
  | Coverage
  | LinkReport;

export interface Envelope {
  sender: string;
  /** Unix time. */
  sent_at_s: number;
  body: Body;
}

export type Source = "live" | "simulation" | "recording";
/** The server counts `locate` as an `order`. `locate` is the only order that is offered for a team without robots. */
export type Askable = "order" | "locate" | "goal" | "fault";

export interface MissionFrame {
  kind: "mission";
  mission: Mission;
  source: Source;
  orders: Askable[];
}

export interface MessagesFrame {
  kind: "messages";
  time_s: number;
  messages: Envelope[];
  /** Whether the messages may be old. */
  is_recap: boolean;
}

export interface Playing {
  kind: "playing";
  at_s: number;
  duration_s: number;
  speed: number;
  paused: boolean;
}

export interface Answer {
  kind: "answer";
  id: number;
  accepted: boolean;
  text: string;
  /** Why an order is neither accepted nor refused. After `waiting`, another answer follows. */
  doubt?: "waiting" | "partly" | "unknown" | null;
  /** Who has confirmed an order, and who has not. */
  who?: string;
  /** The order's id, under which the orders in force list it. */
  order?: string;
  /** Whether the page has created this answer itself, because there is no connection. */
  unanswered?: boolean;
}

export type TextState = "sending" | "waiting" | "delivered" | "refused" | "received";

export interface TextLine {
  id: string;
  sender: string;
  channel: string;
  text: string;
  /** Mission time; null: the server does not have the text yet. */
  at_s: number | null;
  state: TextState;
  reason: string;
  acknowledgement: TextState | null;
  /** The state of the text that ends a mayday. */
  ending: TextState | null;
  /**
   * In a crew: the person who has sent the text, or the persons to whom it is addressed. Empty if the text is for all.
   */
  agents: string[];
  waits_for: string[];
}

export interface Capacity {
  route: string[];
  round_trip_s: number | null;
  at_least_bit_s: number;
}

export interface CapacityFrame {
  kind: "capacity";
  capacity: Capacity | null;
  voice_refusal: string;
  /** To each person of a crew. */
  crew: { [name: string]: Capacity };
  /** The person of a crew whose voice is played. */
  speaker: string;
}

export type Sending =
  | { kind: "write"; channel: "text" | "mayday"; text: string; agent: string | null }
  | { kind: "acknowledge"; at_s: number; agent: string | null; ends: boolean };

export type Frame =
  | CapacityFrame
  | { kind: "texts"; lines: TextLine[]; is_whole: boolean }
  | { kind: "calls"; where: { [line: string]: string } }
  | { kind: "owner"; mission: string; counts_steps: boolean }
  | MissionFrame
  | MessagesFrame
  | RevisionFrame
  | ContactFrame
  | FaultFrame
  | Reach
  | Playing
  | Answer
  | { kind: "map"; map: FloorMap }
  | { kind: "building"; building: MapBuilding }
  | SignalFrame
  | PlanFrame
  | { kind: "past"; frames: MessagesFrame[] }
  | { kind: "peers"; up: string[] }
  | { kind: "truth"; time_s: number; agent: Point; crew: { [name: string]: Point } }
  | { kind: "simulator"; stands: boolean }
  | { kind: "ended"; text: string };

export interface Fault {
  action: "kill" | "pause" | "radio" | "cut" | "partition" | "heal" | "start";
  who: string;
  for_s?: number;
}

/** One of the three. */
export interface Wish {
  order?: Instruction | { what: "close" | "open" } | { what: "locate"; place: Point; agent: string | null };
  /** The polygon that the order closes or opens. */
  area?: Point[];
  /** False if the order removes the plan's walls from the area. */
  keeps_walls?: boolean;
  /** Whether the order opens only the plan's walls that scanners see through. */
  only_seen?: boolean;
  /** The ids of the orders that the order ends. */
  ends?: string[];
  goal?: { position: Point; agent?: string };
  fault?: Fault;
}

export type Play = { at_s: number } | { speed: number } | { paused: boolean };

/** The latest state of a base station, of a robot, or of a person who announces their route. */
export interface Peer {
  name: string;
  role: Role;
  up: boolean;
  lost: boolean;
  /** Why the peer is not up, if the team says so: the peer has fallen silent, or a gap has cut it off. */
  absence?: "silent" | "cut_off";
  mode: Mode | null;
  place: Point | null;
  heading_rad: number | null;
  path: Point[];
  /** Null unless the peer is a robot that steers itself. */
  driving: Driving | null;
  /** The ground that the robot holds; empty in a recording. */
  ground: Capsule[];
  /** A robot's battery; null if the robot reports no charge. The duty is null while no leader reports a duty. */
  battery: { charge: number; endurance_s: number | null; duty: Duty | null } | null;
}

/** What is known of one person. */
export interface Person {
  name: string;
  estimate: Estimate | null;
  /** The estimate's track, with its present age and radius; null without steps. */
  track: Track | null;
  /** The person is at most this far from the estimate's centre; null: nothing is known. */
  within_m: number | null;
  /** The part of that distance that the person can have walked since the estimate. */
  walked_m: number;
  /** For how long the team has given no newer estimate. */
  untold_s: number;
  truth: Point | null;
  /** The advice in force, and whether the person's own peer reports it; null: none is known. */
  advice: { body: Advice; onDevice: boolean } | null;
  /**
   * The contact as the server judges it, with the links that the team has lately reported; null before the team's first
   * report.
   */
  contact: PersonContact | null;
  /** Whether the person has not come in yet, or has left. The last report decides, however old it is. */
  outside: boolean;
}

/** All that the page knows of one moment. Moments are never changed. */
export interface Moment {
  time_s: number;
  peers: ReadonlyMap<string, Peer>;
  relays: ReadonlySet<string>;
  routers: ReadonlyMap<string, Point>;
  /** Has an entry for each router whose position is only an estimate. */
  routerErrors_m: ReadonlyMap<string, number>;
  /** The contact of the person, or of all persons of a crew; null before the team's first report. */
  contact: Contact | null;
  /** In a replay, what the review says of a break at this moment. It replaces the page's own figures for that break. */
  reviewed?: string;
  /** The latest report of the chain, with the server's judgement of contact; null if there is no recent report. */
  chain: Chain | null;
  /** The orders in force, and the other orders that a peer has not confirmed, as the team has last reported them. */
  orders: OrderInForce[];
  /** Time since the last report of the chain; null if there has never been one. */
  untold_s: number | null;
  /** The only person, or the persons of a crew in the order of the scenario. */
  persons: Person[];
  isCrew: boolean;
  alarms: Alarm[];
  over: Alarm[];
  /** A leader's recent report on the batteries. */
  relief: Relief | null;
  /** A leader's recent report on the radio's reach. */
  coverage: Coverage | null;
  /** The reading of each link whose signal is measured, by the key of link_reports.js. */
  signals: ReadonlyMap<string, Reading>;
  signalScale: SignalScale;
  /** Whether links pass walls. */
  isByRadio: boolean;
}

export type Standing = "held" | "shaky" | "broken" | "unsure";
