"""Modules and classes that the manual once named otherwise: programs that import the former names keep working.

Every package but this one is above :mod:`maps`, so that each can ask for it when it is imported.
"""

from __future__ import annotations

import sys
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Final

FORMER_NAMES: Final = {
    "agents.allegiance": "agents.team.allegiance",
    "agents.assignment": "agents.policies.deployments.assignment",
    "agents.auction": "agents.tree.auction",
    "agents.base_station": "agents.bodies.base_station",
    "agents.bidding": "agents.policies.deployments.bidding",
    "agents.casting": "agents.composition",
    "agents.certificate_judge": "agents.driving.certificate_judge",
    "agents.collection": "agents.team.latest_reports",
    "agents.dispatcher": "agents.leading.dispatcher",
    "agents.leader": "agents.policies.deployments.deployment_planner",
    "agents.leadership": "agents.leading.leadership",
    "agents.link_sight": "agents.tree.link_sight",
    "agents.motion_planner": "agents.planner.motion_planner",
    "agents.movement_authority": "agents.driving.movement_authority",
    "agents.outlook": "agents.policies.deployments.rollout",
    "agents.proposals": "agents.policies.deployments.proposals",
    "agents.planner.assignment": "agents.policies.deployments.assignment",
    "agents.planner.auction_lot": "agents.policies.deployments.auction_lot",
    "agents.planner.bidding": "agents.policies.deployments.bidding",
    "agents.planner.deployment_planner": "agents.policies.deployments.deployment_planner",
    "agents.planner.proposals": "agents.policies.deployments.proposals",
    "agents.planner.ranging_places": "agents.policies.deployments.ranging_places",
    "agents.planner.reachable_ways": "agents.policies.reachable_ways",
    "agents.planner.rollout": "agents.policies.deployments.rollout",
    "agents.planner.routed_chain": "agents.policies.deployments.routed_chain",
    "agents.planner.search_map": "agents.targets.search_map",
    "agents.planner.search_party": "agents.policies.search_party",
    "agents.planner.spares": "agents.policies.deployments.spares",
    "agents.planner.whereabouts": "agents.policies.whereabouts",
    "agents.pursuit": "agents.policies.deployments.ranging_places",
    "agents.ranging": "agents.sensing.ranging",
    "agents.recorder": "agents.recording.recorder",
    "agents.reign_duty": "agents.leading.leader_term",
    "agents.retreat": "agents.driving.retreat",
    "agents.roaming": "agents.policies.reachable_ways",
    "agents.robot": "agents.bodies.robot",
    "agents.roll_call": "agents.leading.roll_call",
    "agents.setbacks": "agents.leading.setbacks",
    "agents.shared_estimate": "agents.sensing.shared_estimate",
    "agents.spares": "agents.policies.deployments.spares",
    "agents.stage_follower": "agents.driving.stage_follower",
    "agents.standing_orders": "agents.team.standing_orders",
    "agents.surroundings": "agents.tree.surroundings",
    "agents.topology": "agents.tree.topology",
    "agents.whereabouts": "agents.policies.whereabouts",
    "estimation.strip_cut": "estimation.ellipsoids.strip_cut",
    "launcher.body_rules": "launcher.rules.body_rules",
    "launcher.fork_server": "launcher.live.fork_server",
    "launcher.invariants": "launcher.rules.invariants",
    "launcher.order_rules": "launcher.rules.order_rules",
    "launcher.recorded_rules": "launcher.trace.recorded_rules",
    "launcher.recovery_rules": "launcher.rules.recovery_rules",
    "launcher.reigns": "launcher.trace.leader_terms",
    "launcher.report": "launcher.review.report",
    "launcher.set_rules": "launcher.rules.set_rules",
    "launcher.simulated_peer": "launcher.simulation.simulated_peer",
    "launcher.tree_rules": "launcher.rules.tree_rules",
    "launcher.violation": "launcher.rules.violation",
    "planning.chain": "planning.trees.chain",
    "planning.compiled_map": "planning.placements.compiled_map",
    "planning.coordination": "planning.scheduling.coordination",
    "planning.distant_nodes": "planning.trees.distant_nodes",
    "planning.map_files.door_swings": "planning.map_files.cad.door_swings",
    "planning.map_files.dxf_file": "planning.map_files.cad.dxf_file",
    "planning.map_files.dxf_layers": "planning.map_files.cad.dxf_layers",
    "planning.map_files.dxf_lines": "planning.map_files.cad.dxf_lines",
    "planning.map_files.dxf_text": "planning.map_files.cad.dxf_text",
    "planning.occupancy_grid": "planning.map_files.occupancy_grid",
    "planning.own_edges": "planning.trees.own_edges",
    "planning.placement_graph": "planning.placements.placement_graph",
    "planning.redeployment_bound": "planning.trees.redeployment_bound",
    "planning.short_stages": "planning.scheduling.short_stages",
    "planning.subset_programme": "planning.trees.subset_programme",
    "protocol.ballot": "protocol.election.ballot",
    "protocol.election_states": "protocol.election.election_states",
    "protocol.held_tree": "protocol.tree.held_tree",
    "protocol.inbox": "protocol.buses.inbox",
    "protocol.link_faults": "protocol.buses.link_faults",
    "protocol.negotiation": "protocol.tree.negotiation",
    "protocol.obedience": "protocol.election.obedience",
    "protocol.promises": "protocol.election.promises",
    "protocol.roster": "protocol.election.roster",
    "protocol.simulated_bus": "protocol.buses.simulated_bus",
    "protocol.simulated_links": "protocol.buses.simulated_links",
    "protocol.topology": "protocol.tree.topologies",
    "protocol.topology_states": "protocol.tree.negotiation_states",
    "protocol.voter": "protocol.election.voter",
    "protocol.zenoh_bus": "protocol.buses.zenoh_bus",
    "protocol.zenoh_settings": "protocol.buses.zenoh_settings",
}
"""Former name of a module → its name today."""

FORMER_CLASSES: Final = {
    "agents.leading.leader_term": {"ReignDuty": "LeaderTerm"},
    "agents.records": {"Office": "TermChange"},
    "launcher.rules.invariants": {"Violation": "BrokenRule"},
    "launcher.rules.violation": {"Violation": "BrokenRule"},
    "protocol.core": {"Heard": "PeerSaid", "WakeAt": "TickAt"},
}
"""Module → former name of one of its classes → its name today."""


def add_former_classes(module_name: str) -> None:
    """Give the classes of an imported module their former names, too.

    The names are added at run time, so the type checker refuses them in new code.
    """
    module = sys.modules[module_name]
    for former, name in FORMER_CLASSES.get(module_name, {}).items():
        setattr(module, former, getattr(module, name))


class _Former(MetaPathFinder, Loader):
    """Gives a module under its former name: the same object, not a second one."""

    def find_spec(self, fullname: str, *_: object) -> ModuleSpec | None:
        """A spec for former names alone."""
        return ModuleSpec(fullname, self) if fullname in FORMER_NAMES else None

    def exec_module(self, module: ModuleType) -> None:
        """Put the module of today in the place of the empty one that the import system has made."""
        sys.modules[module.__name__] = import_module(FORMER_NAMES[module.__name__])
        add_former_classes(FORMER_NAMES[module.__name__])


sys.meta_path.append(_Former())
