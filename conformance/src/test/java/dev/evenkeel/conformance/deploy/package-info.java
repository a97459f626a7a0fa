/// Tests the Helm chart, the Compose files and the rollout script in `deploy/`, without a container
/// engine.
///
/// ```
/// helm ──▶ ControlPlane (real API server, controllers, scheduler) ──▶ Kubelet ─┐
/// docker-compose config ───────────────────────────────────────────────────────┴─▶ Engine
/// ```
///
/// `Kubelet` and `Engine` are substitutes. They run the image from `make dist` in Linux namespaces.
/// `make deploy-test` runs all tests, and needs root. `ChartTest` runs no pods and is part of `make
/// test-extended`. If a prerequisite is missing, a test is skipped with a message that names it.
@NullMarked
package dev.evenkeel.conformance.deploy;

import org.jspecify.annotations.NullMarked;
