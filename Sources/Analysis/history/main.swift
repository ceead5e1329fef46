// The history program, also available as `lab history`, checks whether client histories recorded by other tools, such
// as Jepsen, are linearizable.
//
// `EventLog` detects a file's format and parses its events, and `Schedule` pairs each invocation with its completion.
// `RecordedHistory` interprets the operations as a register or key-value workload. `HistoryResult` runs the
// linearizability checker, and the result is formatted as text by `Report` or as JSON by `JSONReport`.
//
// Start with HistoryCommand.swift.

import Console

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
CommandName.history.program(help: help).run { try HistoryCommand.run($0, on: $1) }
