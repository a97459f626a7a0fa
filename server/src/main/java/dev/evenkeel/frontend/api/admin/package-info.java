/// The operator API, for tasks such as listing and splitting partitions. It uses the same shapes
/// and errors as the DynamoDB API. The HTTP endpoint serves these operations at `/` like any other,
/// and also under `/admin/v1/` without `X-Amz-Target`. Both use the same request signing.
///
/// Splits are only requested here; autoadmin and the replicas carry them out.
@NullMarked
package dev.evenkeel.frontend.api.admin;

import org.jspecify.annotations.NullMarked;
