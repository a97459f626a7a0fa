export interface Options {
  /** Files or directories with the initial tables and items. */
  init?: string | string[];
  /** More arguments for `evenkeel start`. */
  args?: string[];
}

/** The APIs that Evenkeel serves in part, besides DynamoDB and its streams. */
export type Service = 'application-auto-scaling' | 'iam' | 'kms' | 'lambda' | 'sts';

export interface SetupOptions extends Options {
  /** The other APIs whose clients use Evenkeel too. */
  services?: Service[];
  /** Whether the run ends with advice, and whether a finding fails it. The default is `print`. */
  advice?: 'print' | 'fail' | 'off';
  /** The findings to leave out, such as `lost-update:orders`. */
  accept?: string[];
  /** A file for the record of the run, which `evenkeel policy generate` reads. */
  record?: string;
}

export type FaultKind =
  | 'error'
  | 'error-after-write'
  | 'latency'
  | 'throttle'
  | 'unprocessed'
  | 'conflict'
  | 'stale-read'
  | 'index-lag'
  | 'short-page'
  | 'slow-create'
  | 'no-expiry'
  | 'failed-statement'
  | 'reorder'
  | 'empty-page'
  | 'redelivery'
  | 'crash'
  | 'crash-after-write';

/** The faults of a sweep. */
export type SweepFaultKind =
  | Exclude<FaultKind, 'latency' | 'slow-create'>
  | 'crash-repeat'
  | 'crash-after-write-repeat'
  | 'earlier-stale-read'
  | 'earlier-index-lag';

/** Without `count` or `fraction`, a fault applies to every matching request until it is cleared. */
export interface FaultOptions {
  /** Limits the fault to a table. */
  table?: string;
  /** Limits the fault to an operation, such as `PutItem`. */
  operation?: string;
  /** Applies the fault to this number of matching requests. */
  count?: number;
  /** Applies the fault to an evenly spaced share of the matching requests. */
  fraction?: number;
  /** The delay of `latency` and `slow-create`. Other faults end after this time. */
  millis?: number;
  /** Makes the fault outlast a reset. */
  keep?: boolean;
}

export interface Fault {
  /** Returns the number of requests that the fault has struck. */
  strikes(): Promise<number>;
}

/** A request that the server has received. Each attempt of the SDK is one. */
export interface RecordedRequest {
  operation: string;
  tables: string[];
  index?: string;
  /** The first 2,000 bytes of the request's JSON. */
  parameters: string;
  /** The name of the error, if the request failed. */
  error?: string;
  message?: string;
  /** Counted before any filter. */
  itemsRead: number;
  itemsReturned: number;
  readUnits: number;
  writeUnits: number;
  /** The faults that struck the request. */
  faults: FaultKind[];
  /** All this as one line. */
  text: string;
}

/** An action or a check. It fails if it throws. A check also fails if it returns `false`. */
export type Step = () => unknown;

export interface RaceOptions {
  /** Prepares each run, for example by resetting a mock. Its requests get no faults. */
  before?: Step;
  /** The limit of runs. To reach it is a failure. The default is 500. */
  maxRuns?: number;
  /** Repeats one run of a report, such as `PutItem:orders:1:error` or the order `1,2,2,1`. */
  only?: string;
  /** The runs of a report whose outcome is acceptable. */
  accept?: string[];
}

export interface SweepOptions extends RaceOptions {
  /** Verifies the outcome of each run. Its requests get no faults. */
  check?: Step;
  /** Adds runs with a crash, and verifies what must hold after it. */
  afterFailure?: Step;
  /** Adds runs in which the action is repeated after a crash, and must then pass `check`. */
  repeat?: boolean;
  /** Leaves out these faults. */
  skip?: SweepFaultKind[];
}

/** Controls a server that runs with `--in-memory` or `--test-controls`. */
export interface Evenkeel {
  /** The server's URL. */
  readonly endpoint: string;
  /** Returns the server to its initial state, and clears the faults without `keep`. */
  reset(): Promise<void>;
  /** Makes the current tables, items and triggers the state to which a reset returns. */
  save(): Promise<void>;
  /** Returns the requests since the last reset. */
  requests(): Promise<RecordedRequest[]>;
  /**
   * Runs the action from the current state, once for each fault that AWS could give each of its requests.
   * Returns the report, or throws it if a run fails.
   */
  sweep(action: Step, check?: Step | SweepOptions, options?: SweepOptions): Promise<string>;
  /**
   * Runs the actions side by side, in every order of their requests that can make a difference. The last function is
   * the check. Returns the report, or throws it if a run fails.
   */
  race(...actionsAndCheck: [Step, Step, Step, ...Step[]] | [Step, Step, Step, ...Step[], RaceOptions]): Promise<string>;
  /** Runs the action under the role that a template of `init` gives a function. */
  asRole<T>(functionName: string, action: () => T | Promise<T>): Promise<T>;
  /** Returns what this server's requests show, without the accepted findings. */
  advice(accept?: string[]): Promise<{ findings: number; report: string }>;
  /** Controls the database of another access key and region, on a server with `--isolated-databases`. */
  database(accessKey: string, region: string): Evenkeel;
  /** Injects a fault. */
  fault(kind: FaultKind, options?: FaultOptions): Promise<Fault>;
  /** Clears all faults. */
  clearFaults(): Promise<void>;
  /** Closes the shards of a table's stream. Later changes go to their children. */
  closeShards(table: string): Promise<void>;
}

export interface Server extends Evenkeel {
  /** Stops the server and discards its data. */
  stop(): Promise<void>;
}

/** Starts an in-memory server on a free port, and waits until it is ready. The server exits with this process. */
export function start(options?: Options): Promise<Server>;

/** Controls a running server. The default is the server that the Jest or Vitest setup provides. */
export function connect(endpoint?: string): Evenkeel;

/** Points the AWS SDK at a server, with dummy credentials. Call it before the code under test loads. */
export function configureSdk(endpoint: string, services?: Service[]): void;
