import Vocabulary

/// The `presentation` records. Each adds its fields to those of the earlier ones.
extension Recording {
  /// Records how to describe and display the servers, as far as it differs from a single Raft group.
  func add(_ wording: Wording, groups: [RaftGroup]) {
    if let names = wording.names {
      write(JSONLine("names").with("server", names.server).with("term", names.term).finished())
    }
    if let presentation = wording.presentation {
      var line = JSONLine("presentation")
        .with("legend", presentation.legend.map { [$0.symbol.rawValue, $0.text] })
        .with("captions", presentation.captions.map { [$0.caption.rawValue, $0.text] })
        .with("hasPeerLinks", presentation.hasPeerLinks).with("hasTimers", presentation.hasTimers)
        .with("persistsCommitIndex", presentation.persistsCommitIndex)
        .with("subjects") { for subject in presentation.subjects { $0.string(subject.rawValue) } }
        .with("messages", presentation.messageFormats.map { [$0.name, $0.pattern, $0.label] })
        .with("setup") { for command in presentation.setup { $0.string(command) } }
      if let cell = presentation.focusedCell {
        line = line.with("focusedCell") {
          $0.number(cell.position)
          $0.string(cell.title)
        }
      }
      write(line.finished())
    }
    guard groups.count > 1 else { return }
    let rows = groups.map { [$0.name] + $0.servers.map { $0.description } }
    write(JSONLine("presentation").with("groups", rows).finished())
  }

  /// Records the buttons for a playground's commands, the sentence that describes each command, and its clients.
  package func add(actions: [Presentation.Action], commands: [(verb: String, sentence: String)], clients: Int) {
    guard !actions.isEmpty || !commands.isEmpty else { return }
    let line = JSONLine("presentation")
      .with("actions", actions.filter { !$0.isExpert }.map { [$0.label, $0.command, $0.target.rawValue] })
      .with("expertActions", actions.filter { $0.isExpert }.map { [$0.label, $0.command, $0.target.rawValue] })
      .with("commands", commands.map { [$0.verb, $0.sentence] }).with("clients", clients)
    write(line.finished())
  }
}

extension JSONLine {
  /// Adds a mark as an array of its kind, its label and its values.
  mutating func add(_ mark: Presentation.Mark) {
    list { line in
      switch mark {
      case .field(let label, let text):
        for word in ["field", label, text] { line.string(word) }
      case .span(let label, let text, let indexes):
        for word in ["span", label, text] { line.string(word) }
        for index in [indexes.lowerBound, indexes.upperBound] { line.number(index.number) }
      case .countdown(let label, let deadline):
        for word in ["countdown", label] { line.string(word) }
        line.number(deadline.nanoseconds)
      case .cells(let label, let cells):
        for word in ["cells", label] { line.string(word) }
        for cell in cells {
          line.list {
            for word in [cell.text, cell.note, cell.style.rawValue] { $0.string(word) }
            $0.number(cell.color)
          }
        }
      }
    }
  }
}
