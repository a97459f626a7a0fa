/// The responses of the admin API and of `GET /status`, as records that the server and the tools
/// share. [dev.evenkeel.data.text.JsonRecords] converts them, so each member is declared once.
///
/// A component's name is the name of its JSON member, and released members must not change. Tools
/// also read the previous release's responses during an upgrade, so a new component must be
/// `@Nullable`.
@NullMarked
package dev.evenkeel.data.admin;

import org.jspecify.annotations.NullMarked;
