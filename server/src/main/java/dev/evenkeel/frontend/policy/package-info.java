/// AWS's policy language: parsing, validation and evaluation. This package knows nothing about
/// requests or stored identities, and never blocks.
///
/// ```
/// document ──PolicyParser──▶ Policy ─▶ Statement ─▶ actions, resources, principals, Conditions
/// Access (action, resource, Context) + Principal ──▶ Decision
/// ```
///
/// [Decision] applies AWS's rules for a single account:
///
/// 1. A matching `Deny` in any policy wins.
/// 2. The root principal needs no `Allow`.
/// 3. An `Allow` in the resource's policy suffices if it names the user or the session. If it names
///    the role, it replaces only the identity policy. If it names `*`, it also replaces the
///    permissions boundary. If it names the account, it grants nothing.
/// 4. Otherwise an identity policy must allow the access. So must the permissions boundary and the
///    session policies, if there are any.
///
/// The parser rejects every element that evaluation could not enforce. Evaluation time depends only
/// on the policies of one principal and one resource. Matching a pattern takes at most the product
/// of the lengths of the pattern and the value.
///
/// Source: [Policy evaluation
/// logic](https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_evaluation-logic.html)
@NullMarked
package dev.evenkeel.frontend.policy;

import org.jspecify.annotations.NullMarked;
