/// Finds the tables, items and triggers that a project's files define.
///
/// ```
/// serverless.yml ─▶ ServerlessFile ─┐
/// CloudFormation, SAM, CDK ─────────┴▶ Template ◀ Intrinsics ─┐
/// NoSQL Workbench ─▶ WorkbenchModel ──────────────────────────┼▶ Project
/// CreateTable requests and descriptions ──────────────────────┘
/// ```
///
/// No code is run and no service is called. A value is resolved only if a table or a trigger needs
/// it, and is never guessed. [Budget] bounds the work for each file. Nothing here is thread-safe.
@NullMarked
package dev.evenkeel.tools.template;

import org.jspecify.annotations.NullMarked;
