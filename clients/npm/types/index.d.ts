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
  | 'no-expiry';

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

export interface SweepOptions {
  /** Verifies the outcome of each run, and throws if it is wrong. Its requests get no faults. */
  check?: () => unknown;
  /** The limit for runs with a fault. The default is 100. */
  maxRuns?: number;
  /** Repeats one run of a report, such as `PutItem:orders:1:error`. */
  only?: string;
  /** Leaves out these faults. */
  skip?: FaultKind[];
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
  sweep(action: () => unknown, options?: SweepOptions): Promise<string>;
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
