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
  /** The delay for `latency`, `stale-read`, `index-lag` and `slow-create`. */
  millis?: number;
}

/** Controls a server that runs with `--in-memory` or `--test-controls`. */
export interface Evenkeel {
  /** The server's URL. */
  readonly endpoint: string;
  /** Returns the server to its initial state, and clears all faults. */
  reset(): Promise<void>;
  /** Injects a fault. */
  fault(kind: FaultKind, options?: FaultOptions): Promise<void>;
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
