/// IAM and STS: the operations that manage identities, and the lookup of a request's credentials.
///
/// ```
/// http ─▶ QueryDispatcher ─▶ QueryOperation: Subject ─▶ Authorizer ─▶ handler ─▶ IamStore
/// auth ─▶ Principals ─▶ AccessKeys · IamView · SessionToken
/// ```
///
/// Both services use AWS's Query protocol: a form-encoded `POST /` with an XML response.
///
/// Secrets. The catalogue stores only the IDs of access keys. Their secrets, and the signatures of
/// session tokens, are derived by the [dev.evenkeel.frontend.auth.Issuer]. Sessions are not stored.
///
/// Static stability. [Principals] and STS read only this process's view, so they keep working while
/// the catalogue is unavailable. IAM operations refresh the view first, and fail without it.
///
/// Consistency. Each change writes one record. A reference to another record includes its unique
/// ID, so it grants nothing after that record is deleted, even if the name is reused. Quotas are
/// checked before the write, and concurrent requests can exceed them slightly.
///
/// Sources: the [IAM](https://docs.aws.amazon.com/IAM/latest/APIReference/) and
/// [STS](https://docs.aws.amazon.com/STS/latest/APIReference/) API references
@NullMarked
package dev.evenkeel.frontend.iam;

import org.jspecify.annotations.NullMarked;
