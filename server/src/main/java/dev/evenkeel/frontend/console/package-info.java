/// The web console: the static files of a page that uses the DynamoDB and admin APIs like any other
/// client.
///
/// ```
/// browser ──▶ GET /console/…      ConsoleFiles: HTML, CSS and modules, served unmodified
///         ──▶ POST /console/api   an operation, like `POST /` but authenticated by a session
///         ──▶ /console/session    the current user, sign-in and sign-out (Sessions)
///         ──▶ /console/calls/…    what the APIs do not offer, such as status (ConsoleCalls)
/// ```
///
/// - The page consists of plain JavaScript modules, with no build step and no external resources.
///   The only library is `vendor/preact.js` (Preact with htm). `console/README.md` in the
///   repository explains how that file was produced and how the page is tested.
/// - The modules in `cluster/` are the operator's pages, those in `table/` are a table's tabs, and
///   `charts/` serves both.
/// - User data is always rendered as text. The content security policy,
///   [ConsoleFiles#CONTENT_SECURITY_POLICY], ensures that only the page's own scripts run, whatever
///   an item contains.
/// - The browser stores only a session cookie, which scripts cannot read.
///
/// HTTP handling and sessions are in other packages. Nothing here knows about tables.
@NullMarked
package dev.evenkeel.frontend.console;

import org.jspecify.annotations.NullMarked;
