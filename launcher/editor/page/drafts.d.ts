/** What the editor's server sends; launcher/editor/messages.py explains each field. Metres, map frame. */

import type { Point, Zone } from "./types.js";

export type Rings = Point[][];
export type Option = [key: string, value: string];
export type Step = "plan" | "scale" | "floor" | "lay" | "rooms" | "stairs" | "places" | "robots" | "run";
export type FloorTool = "wall" | "door" | "erase" | "block" | "clear";
export type Tool = "move" | "ruler" | FloorTool | "shift" | "turn" | "name" | "stairs" | "lift" | "base" | "start";

export interface Floor {
  rings: Rings;
  area_m2: number;
  sides_m: [number, number];
  cut_off: Rings;
  cut_off_m2: number;
  unexplored: Rings;
  see_through: Rings;
}

type PictureDoubt = "line" | "stairs" | "shade" | "swing" | "thin" | "door" | "area" | "obstacle" | "thing";
type BuildingDoubt = "unsupported" | "element" | "storey" | "flight" | "entrance" | "lift" | "drop" | "apart";

export interface Doubt {
  number: number;
  kind: PictureDoubt | BuildingDoubt | "gap";
  text: string;
  rings: Rings;
  position: Point;
}

export interface Reading {
  label: string;
  options: Option[];
  rings: Rings;
}

export interface Room {
  name: string;
  outline: Point[];
  middle: Point;
  is_numbered: boolean;
}

export interface Team {
  kinds: [name: string, label: string][];
  robot: string;
  radios: [name: string, label: string][];
  radio: string;
  count: number;
  heeds: boolean;
  is_slow: boolean;
  rough_count: number | null;
  base: Point | null;
  start: Point | null;
  fault: string;
  warnings: string[];
  north_deg: number | null;
  climbs: boolean;
  storey: string;
  shares: string;
}

export interface Pose {
  x: number;
  y: number;
  angle_rad: number;
}

export interface Building {
  name: string;
  storeys: { name: string; elevation_m: number; pose: Pose; doubts: number }[];
  shown: number;
  pin: Point | null;
  beneath: string;
  floor_beneath: Rings;
  stairs: { path: Point[]; rings: Rings; storeys: [number, number]; is_ramp: boolean }[];
  lifts: Rings;
  stops: string[][];
  kinds: string[];
  apart: string[];
  fault: string;
}

export interface Mark {
  kind: "base" | "start" | "goal" | "robot" | "router";
  label: string;
  position: Point;
}

export interface Scenario {
  file: string;
  is_readable: boolean;
  fault: string;
  marks: Mark[];
  /** In the building's frame. */
  zones: Zone[];
}

export interface Draft {
  file: string;
  is_picture: boolean;
  levels: string[];
  level: string;
  options: Option[];
  picture: string;
  bounds: [number, number, number, number] | null;
  needs_scale: boolean;
  ruler: [Point, Point] | null;
  refusal: string;
  assumptions: string[];
  floor: Floor | null;
  doubts: Doubt[];
  readings: Reading[];
  strokes: [tool: Tool | "keep", area: Rings][];
  rooms: Room[];
  left_out: string[];
  team: Team | null;
  building: Building | null;
  scenario: Scenario | null;
}

export interface Remedy {
  kind: "heeds" | "faster" | "base" | "doors" | "smaller" | "time";
  time_s: number | null;
}

export interface Sizing {
  progress: number;
  finished: boolean;
  robots: number | null;
  headline: string;
  remarks: string[];
  with_routers: string;
  weak_places: { number: number; position: Point; storey: string }[];
  places: { position: Point; start: Point; suggested: boolean; chosen: boolean; storey?: string }[];
  remedies: Remedy[];
}

export interface SavingState {
  name: string;
  saved: string[];
  changed: string[];
  ignored: string;
  is_edited: boolean;
  command: string;
  fault: string;
}

export interface LinesQuestion {
  reason: string;
  old: string[];
  new: string[];
  may_keep: boolean;
}

export interface SaveQuestion {
  text: string;
  in_the_way: string[];
  objection: string;
  lines: string[];
}

export interface Work {
  kind: "work";
  busy: string;
  compiling: boolean;
  folder: string;
  saving: SavingState;
  save_question: SaveQuestion | null;
  lines_question: LinesQuestion | null;
  mission: string;
  sizing: Sizing | null;
  sizing_fault: string;
  report: string;
}

export interface DraftFrame {
  kind: "draft";
  draft: Draft | null;
  can_undo: boolean;
  can_redo: boolean;
  note: string;
  step: Step | null;
}

export type EditorFrame = Work | DraftFrame;
