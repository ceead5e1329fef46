import Foundation

/// A story of `Notes/stories`: words, and blocks of orders with what the servers do then.
///
///     Lesson 1, 3 servers, seed 1.
///
///     ```
///     > fire S1 election
///     S1 is a candidate with votes of {S1} in term 1
///     ```
struct Story {
  let lesson: Int
  let servers: Int
  let seed: UInt64
  private let lines: [String]

  /// Nil if the text does not say whose servers play.
  init?(_ text: String) {
    lines = text.split(separator: "\n", omittingEmptySubsequences: false).map { String($0) }
    guard let setting = text.firstMatch(of: /Lesson (\d+), (\d+) servers, seed (\d+)/), let lesson = Int(setting.1),
      let servers = Int(setting.2), let seed = UInt64(setting.3)
    else { return nil }
    self.lesson = lesson
    self.servers = servers
    self.seed = seed
  }

  /// The story as it has to be: with what `execute` says after each order, and with what `state` says after each block.
  func told(by execute: (_ order: String) -> [String], state: () -> [String]) -> String {
    var told: [String] = []
    var isPlayed = false
    for line in lines {
      if line == "```" {
        if isPlayed { told += state() }
        isPlayed.toggle()
        told.append(line)
      } else if !isPlayed {
        told.append(line)
      } else if line.hasPrefix("> ") {
        told.append(line)
        told += execute(String(line.dropFirst(2)))
      }
    }
    return told.joined(separator: "\n")
  }
}
