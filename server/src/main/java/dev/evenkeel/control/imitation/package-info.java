/// The setting `--like-aws`: code that passes with it does not depend on Evenkeel being quicker or
/// more generous than AWS. Only timing and quotas are here. A request that AWS rejects whatever the
/// timing is rejected by the operation, in every mode.
///
/// ```
/// request ─▶ ImitatingOperation ─▶ operation ─ TableQuotas ─▶ Quotas  waiting periods and limits
///                    │
/// autoadmin, indexes ┴─ holds ─▶ Transitions                          states that last
/// ```
///
/// A quota on tables needs the result of a valid request before it is stored. A wrapper cannot see
/// that result, so the operations call those quotas through `TableQuotas`.
///
/// A table really stays in its transitional state, because the step that would end the state is
/// held back. Requests therefore get the errors that they get on any server while autoadmin is
/// slow. Nothing here is random, so a faulty test fails every time.
///
/// The imitation starts after `--init` has been loaded. It remembers changes only in the memory of
/// one process, so a restart or a reset ends all waiting periods.
@NullMarked
package dev.evenkeel.control.imitation;

import org.jspecify.annotations.NullMarked;
