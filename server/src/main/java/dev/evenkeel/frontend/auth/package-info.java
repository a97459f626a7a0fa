/// Request authentication: AWS Signature Version 4 and the access keys it is verified against.
///
/// ```
/// http ──▶ Authenticator ──┬─ signatureV4        header or presigned query ──▶ Credential.Source
///                          ├─ whenConfigured     anyone is root until a key exists
///                          └─ Sessions           the console's cookie
/// ```
///
/// Requests are rejected with AWS's own errors and messages ([AuthErrors]). The checks run in this
/// order: both signature forms or neither, missing parameters, credential scope, unknown key, clock
/// window, headers that must be signed, signature. The signature covers the bytes as received, so a
/// compressed body is hashed as sent. Like DynamoDB, the server does not support
/// `UNSIGNED-PAYLOAD`.
///
/// Access keys are stored in two files in the `keys` subdirectory of the data directory, both with
/// mode 0600:
///
/// ```
/// master.key         32 random bytes in Base64, encrypted first if a key is active
/// access-keys.json   {"version":1,"keys":[{"id":"AKIA…","created":<epoch s>,"changed":<epoch ms>,
///                     "nonce":"…","secret":"…"}],"removed":{"AKIA…":<epoch ms>}}
/// ```
///
/// A restricted key also has `"grant":"<policy>,<table>,…"`, and the file then has version 2.
///
/// `secret` is encrypted with AES-256-GCM under the master key, with the access key ID as
/// associated data. The nonce and ciphertext are Base64-encoded. Secrets cannot be stored hashed,
/// because verifying a signature requires the secret itself. The file is replaced atomically, and a
/// lock on `access-keys.lock` serializes writers across processes. A running server calls
/// [AccessKeys#refresh] periodically, which costs one `stat` if nothing has changed.
///
/// The nodes of a cluster merge their keys ([AccessKeys#merge], [KeyRing]), so adding or removing a
/// key in one data directory takes effect on every node.
///
/// The entry points are [AccessKeys] and the factory methods of [Authenticator].
///
/// This package accesses files and the system's secure random number generator directly, bypassing
/// the environment.
///
/// Threading: all event loops call an authenticator concurrently. Nothing blocks except the methods
/// of [AccessKeys] that are documented as blocking.
///
/// Out of scope: policies, and the credentials of IAM and STS. For the latter, this package only
/// holds the cluster secret; see [Issuer].
///
/// Source: [Signature Version
/// 4](https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html)
@NullMarked
package dev.evenkeel.frontend.auth;

import org.jspecify.annotations.NullMarked;
