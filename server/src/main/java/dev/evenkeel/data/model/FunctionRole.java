package dev.evenkeel.data.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The permissions that a template gives a function, as far as they concern DynamoDB.
///
/// @param names the function's names; the first is shown in messages
/// @param document an identity policy with the inline statements, or null if there are none
/// @param managedPolicies the names of AWS's managed policies
/// @param problem why the permissions are unknown, or null
public record FunctionRole(
    List<String> names,
    @Nullable String document,
    List<String> managedPolicies,
    @Nullable String problem) {}
