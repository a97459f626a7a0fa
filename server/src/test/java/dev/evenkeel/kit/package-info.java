/// Code that the tests of all modules share: [Await] waits in real time, [NewTable] builds
/// `CreateTable` requests, and [Json] converts quotes and reads responses.
@NullMarked
package dev.evenkeel.kit;

import org.jspecify.annotations.NullMarked;
