/// Items in files, and copying whole files into tables and back.
///
/// ```
/// file ─▶ ItemFile ─▶ ItemSource ────────────▶ Import ─▶ BatchWriter ─▶ 8 requests at a time
///         encoding,   JsonItems ◀ JsonSplitter   │
///         gzip        CsvItems ◀ CsvReader       ├▶ Refusals   x.refused.csv: rows with their reasons
///                                                └▶ Bookmark   x.csv.progress: how far it is
/// 4 segments of a scan ─▶ Export ─▶ x.part ─▶ x  (CsvExport makes rows of the items first)
///                           └▶ Bookmark
/// ```
///
/// - [PlainForm] is JSON as people write it; what JSON lacks stands in DynamoDB's form.
/// - Memory does not grow with the file: what a file needs to be known as a whole (its encoding,
///   the kinds of its columns) is found by reading it twice.
/// - Nothing is guessed that may be wrong: a cell that can be two things is a [Cells] question with
///   an option as its answer, and a [dev.evenkeel.client.TextFault] names the line.
/// - No input is skipped or changed silently: a record is imported as written, rejected with a
///   reason, or covered by a warning. [SizeLimits] bounds the memory of a single record.
/// - Every item comes back from each format as it was.
/// - After an interruption a copy does its last seconds again, which changes nothing: the same
///   items are written in the same order, and pages behind the mark are cut off.
///
/// Threads: one reads or writes the file; requests have threads of their own.
///
/// What is not here: calls themselves (`client`), what people see of a copy (`cli`).
@NullMarked
package dev.evenkeel.transfer;

import org.jspecify.annotations.NullMarked;
