// Types of the data and the scripts that the report, the playground and the website share.

/** A move of the player. See `Choice.java`. */
interface Choice {
  act: string;
  node: string;
  message: MessageName | null;
  ask: Invocation | null;
}

interface MessageName {
  /** The sender and the receiver, as in `n0>n1`. */
  subject: string;
  number: number;
  copy: number;
}

interface Invocation {
  function: string;
  input: unknown;
}

interface Operation extends Invocation {
  index: number;
  process: number;
  node: string;
  outcome: string;
  output: unknown;
  invokedNanos: number;
  completedNanos: number;
}

interface TracedMessage {
  id: number;
  src: string;
  dest: string;
  sentNanos: number;
  fate: string;
  endNanos: number;
  json: string;
}

/** A message between servers. See `GameState.Sent`. */
interface Sent {
  name: MessageName;
  message: TracedMessage;
  words: string;
  values: string[];
}

/** See `RaftView.State`. */
interface RaftState {
  role: string;
  term: number;
  log: { index: number; term: number; command: string }[];
  commitIndex: number;
  timeoutMillis: number;
  remainingMillis: number;
}

/** See `TraceDiagram.java`. */
interface TraceDiagram {
  lines: TimelineLine[];
  messages: TracedMessage[];
  operations: Operation[];
  causes: number[];
  isCauseTested: boolean;
}

/** The state of a run after some moves. See `PlayApp.java`. */
interface View {
  program: string;
  step: string;
  nodeCount: number;
  nodes: string[];
  down: string[];
  cut: string[];
  hasDisk: boolean;
  choices: Choice[];
  done: { nanos: number }[];
  /** The latest messages, how many earlier ones are left out, and how many of all are in flight. See `ShownMessages.java`. */
  sent: Sent[];
  omittedCount: number;
  flyingCount: number;
  /** The sorted ends of each link that is drawn from the start. A replay has none. See `Overlay.java`. */
  overlay?: string[][];
  services: Record<string, string[] | undefined>;
  asked: Operation[];
  asks: Invocation[];
  /** The output of each node's read at the end of the simulation. */
  finalReads: Record<string, unknown>;
  ends: Record<string, { text: string; isForecast: boolean }>;
  sight: { raft: Record<string, RaftState>; reads: Record<string, Operation | undefined> };
  verdict: { kind: string; reason: string; cause: string; kinds: string[]; isForecast: boolean };
  replay?: { recording: string; captions: string[]; diagram: TraceDiagram; moves: Choice[] };
  isUnavailable?: boolean;
  kept: Record<string, string | undefined>;
}

/** An arrow of a `Timeline`. */
interface Way {
  to: string;
  endNanos?: number;
  answerNanos?: number;
  /** Whether the reply is drawn even if it arrived before the next event. */
  hasReply?: boolean;
  isMissed?: boolean;
  isFlying?: boolean;
}

/** A line of a `Timeline`. */
interface TimelineLine {
  "time-nanos": number;
  who: string;
  arrow: string;
  whom: string;
  what: string;
  fate?: string;
  amiss?: boolean;
  isLog?: boolean;
  isFocus?: boolean;
  operation?: number;
  messages?: number[];
  ways?: Way[];
  body?: string;
  /** Further classes of the line and of its arrows. */
  look?: string;
  more?: Node[];
}

type Child = Node | string | null;

// elements.js
declare function byId(id: string): HTMLElement;
declare function element(tag: string, attributes?: Record<string, unknown>, ...children: Child[]): HTMLElement;
declare function svgElement(tag: string, attributes?: Record<string, unknown>, ...children: Child[]): SVGElement;
declare function button(text: string, action: () => unknown, attributes?: Record<string, unknown>): HTMLButtonElement;
declare function table(headings: string[], rows: Child[][]): HTMLElement;
declare function themeColor(name: string): string;
declare const Format: {
  count(value: number): string;
  plural(count: number, thing: string): string;
  span(nanos: number): string;
  value(value: unknown, maxChars?: number): string;
};
declare const Words: { answered(operation: Operation): string };

// plots.js
declare const FLOOR_MILLIS: number;
declare function chart(run: object, timeline: object, canvas: HTMLElement, type: string, datasets: object[], yAxis: object, tooltip: object): object;
declare function point(nanos: number, tookNanos: number): { x: number; y: number };
declare function thinned<T>(run: object, items: T[], name: string, pointOf: (item: T) => { x: number; y: number }): object[];
declare function labelled(millis: number): string;
declare function atLeastADecade(scale: { min: number; max: number }): void;

// timeline.js
declare class Timeline {
  constructor(lines: TimelineLine[], gap?: number);
  box: HTMLElement;
  items: HTMLElement[];
  draw(): void;
}

// kinds.js
interface Cell {
  value: unknown;
  /** The offset or the key. */
  under?: unknown;
}
interface WorkloadWords {
  asked(request: Invocation): string;
  reason(text: string): string;
  cells(view: View, output: unknown): Cell[];
  label(cell: Cell): string;
  coming(names: string, values: string): string;
  everywhere(values: string): string;
  odd?(view: View): string | undefined;
  open(view: View): string;
  well(view: View): string;
}
declare const ANY: WorkloadWords;
declare const KINDS: Record<string, WorkloadWords | undefined>;
declare function listed(names: string[]): string;
declare function bodyOf(sent: Sent): Record<string, any>;
declare function nowOf(view: View): number;
declare function readAt(view: View, node: string): unknown;
declare function isComplete(view: View, operation: Operation): boolean;

// cluster.js
declare const BROKEN: string[];
declare const isCalm: MediaQueryList;
declare function keyOf(control: HTMLElement): string;
declare function redraw(box: HTMLElement, children: Child[], fallbacks?: string[]): void;
declare const Address: {
  of(run: object, future?: Choice[]): string;
  ofChoice(choice: Partial<Choice>): string;
  read(text: string): { question: { choices: Choice[] }; future: Choice[] };
  readChoice(text: string): Choice;
};
declare class Cluster {
  constructor(figure: HTMLElement, options?: { drawn?: () => void });
  run: Run;
  changed(view: View): Promise<void>;
  more: () => Child[];
  reservations: () => string[];
  networkButtons(): HTMLElement[];
  drawVerdict(): void;
  static plain(reason: string): string;
}
