/// Lists and changes the cluster settings, and finds the settings in which processes differ.
@NullMarked
package dev.evenkeel.control.settings;

import org.jspecify.annotations.NullMarked;
