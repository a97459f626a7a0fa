/// Imports files into tables and exports tables to files. [Truncation] empties a table.
///
/// ```
/// file ─▶ ItemFile ─▶ ItemSource ─────────────▶ Import ─▶ BatchWriter ─▶ concurrent requests
///         encoding,   JsonItems ◀ RecordReader    ├▶ RejectFile    x.refused.csv
///         gzip        CsvItems ◀ CsvReader        └▶ ResumePoint   x.csv.progress
///
/// 4 scan segments ─▶ Export ─▶ x.part ─▶ x   (through CsvSpool and CsvExport for CSV)
///                      └▶ ResumePoint
/// ```
///
/// - [PlainJson] is ordinary JSON. Types that JSON lacks are written as DynamoDB JSON.
/// - Memory use does not grow with the file size. Properties of the whole file, such as its
///   validity and column types, are determined in separate passes.
/// - Ambiguous input is never guessed. If a cell has two possible meanings ([Cells]), a
///   [dev.evenkeel.data.text.SyntaxException] names the line and the option that resolves it. It is
///   thrown before the first write.
/// - No input is skipped or changed silently: a record is imported as written, or rejected with a
///   reason. [SizeLimits] bounds the memory of a single record.
/// - Every item survives a round trip through every format unchanged.
/// - A resumed transfer repeats its last few seconds, which is harmless. An import writes the same
///   items in the same order, and an export truncates the pages written after the resume point.
///
/// Threading: one thread reads or writes the file at a time, and requests run on their own threads.
///
/// API calls and progress display are in other packages.
@NullMarked
package dev.evenkeel.tools.transfer;

import org.jspecify.annotations.NullMarked;
