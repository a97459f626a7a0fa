/// The production environment: real clocks, threads, files, randomness and sockets between nodes.
///
/// ```
/// RealEnvironment ─┬ SystemClock     BootClock or System.nanoTime, and the wall clock
///                  ├ SystemTasks     SerialExecutor: one task at a time, inline when idle
///                  │                 DedicatedExecutor: one platform thread
///                  │                 ReaderPool: many threads for short disk reads
///                  │                 a read pool, an overflow pool, a timer thread, virtual threads
///                  ├ FileDisk        a directory in the local file system (or MemoryDisk)
///                  ├ NettyNetwork    frames over TCP on event loops, with optional mutual TLS
///                  │ (or NoNetwork)  FrameChannel: queue ─▶ one drain, one flush
///                  │                 HostResolver: DNS lookups on separate threads
///                  │                 CertificateFiles, PeerTrust: reloading and validation
///                  │                 ConnectionDiagnosis: why a connection failed
///                  └ SystemEntropy   random streams seeded by the operating system
/// ```
///
/// **Suspend.** On Linux, the monotonic clock is CLOCK_BOOTTIME, read through the foreign function
/// API. A suspended machine therefore finds its leases expired when it resumes. Timers pause during
/// suspend: a task that was due in one second runs one second after the resume. If a hypervisor
/// pauses a virtual machine, all its clocks may stop; [HypervisorWarning] warns about this at
/// startup.
///
/// **Threads.** A serial executor has no thread of its own. A caller that finds it idle runs the
/// task, and concurrent callers add theirs to its queue. After [SerialExecutor#DRAIN_TASKS_MAX]
/// tasks, the running thread hands the rest to a pool, so that a busy queue cannot monopolize an
/// event loop.
///
/// **Errors.** Any exception that escapes a task is a bug. It is reported once to the environment's
/// fatal error handler, which should log it and stop the node. The affected executor runs no
/// further tasks, because the state it protects may be inconsistent. A file `IOException` names the
/// file and the operation.
///
/// **Shutdown.** [RealEnvironment#close] interrupts virtual threads, lets dedicated threads finish
/// their queues, and stops waiting after [SystemTasks#CLOSE_TIMEOUT]. Threads that use files are
/// never interrupted, because that would close the file for its other users.
///
/// **Sockets.** Any thread can queue a frame. One event loop task copies all queued frames into one
/// buffer. If the socket is not writable, the queue grows to its limit, after which frames are
/// dropped. A node proves its number with its certificate ([NetworkOptions.TlsFiles]), regardless
/// of its address. DNS lookups and certificate reloads run off the event loop, because it carries
/// the heartbeats that leases depend on.
///
/// **Client TLS.** [EndpointTls] provides the certificate that the HTTP endpoint presents to
/// clients.
///
/// **Object stores.** [FileObjectStore], [MemoryObjectStore] and [S3ObjectStore] implement the
/// archive's storage. The AWS SDK is loaded on the first S3 request. [S3Connection] sets the
/// timeouts, and [S3Failure] turns errors into advice for the operator.
///
/// **Memory.** [IdleMemory] returns unused `malloc` memory to the system when the process is idle.
///
/// Out of scope: the content of frames, client sockets and process exit.
@NullMarked
package dev.evenkeel.platform.runtime;

import org.jspecify.annotations.NullMarked;
