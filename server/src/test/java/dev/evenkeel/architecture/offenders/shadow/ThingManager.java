package dev.evenkeel.architecture.offenders.shadow;

/// A vaguely named class in an unlisted package that has no `package-info`.
class ThingManager {}
