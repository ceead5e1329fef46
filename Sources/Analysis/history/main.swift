import Console

// `history`, or `lab history`: are recorded histories of clients linearizable?

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
CommandName.history.program(help: help).run { try HistoryCommand.run($0, on: $1) }
