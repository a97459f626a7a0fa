/// Commands for tables and items. They work with any DynamoDB endpoint.
@NullMarked
package dev.evenkeel.tools.cli.item;

import org.jspecify.annotations.NullMarked;
