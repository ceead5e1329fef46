import Vocabulary

/// The names of options and procedures in messages. The key-value store is configured with the flags of `raft serve`,
/// and other services with a `NodeConfiguration`.
struct OptionNames {
  var service = ServiceKind.keyValue

  var id: String { option("--id", "id") }
  var cluster: String { option("--cluster", "cluster") }
  var folder: String { option("--data", "folder") }
  var servers: String { option("--servers", "addresses") }
  var listen: String { option("--listen", "listen") }
  var join: String { option("--join", "isJoining") }
  var trust: String { option("--trust-folder", "trustsFolder") }
  var password: String { option("--password-file", "password") }
  var unauthenticated: String { option("--allow-unauthenticated", "allowsUnauthenticated") }

  func groups(_ count: Int) -> String { option("--groups \(count)", "groups = \(count)") }
  func lesson(_ number: Int) -> String { option("--lesson \(number)", "lesson = \(number)") }

  private func option(_ flag: String, _ property: String) -> String { service == .keyValue ? flag : "`\(property)`" }

  func missingAddressAdvice(of server: ServerID) -> String { "add \(server.number)=HOST:PORT to \(servers)" }

  /// How to replace a server whose folder cannot be used.
  func replacementAdvice(_ server: ServerID) -> String {
    let remove =
      service == .typed ? "call `changeMembership(.remove(\(server.number)))`" : "run `raft remove \(server.number)`"
    let add = service == .typed ? "`changeMembership(.add(id))`" : "`raft add`"
    return "If the data of \(server) still exists, mount its volume or correct \(folder). Otherwise, keep what is left "
      + "and replace \(server): \(remove), start a server with \(join), an unused \(id) and a new folder, and add it "
      + "with \(add) (see Notes/guides/operations.md)"
  }
}

extension NodeConfiguration {
  var optionNames: OptionNames { OptionNames(service: service) }
}
