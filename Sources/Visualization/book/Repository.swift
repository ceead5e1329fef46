/// The GitHub repository from which a workflow publishes the site.
///
/// The course has no fixed address, and Git's remotes are never read, because their URLs can contain credentials.
struct Repository {
  /// The shell commands that clone the repository and enter it, each ending in a newline.
  let commands: String
  private let address: String

  /// Returns nil outside GitHub Actions, or if the address has credentials or characters that a shell would interpret.
  init?(in environment: [String: String]) {
    guard let server = environment["GITHUB_SERVER_URL"]?.wholeMatch(of: /https?:\/\/[A-Za-z0-9.-]+(?::[0-9]+)?/),
      let path = environment["GITHUB_REPOSITORY"]?.wholeMatch(of: /[\w.-]+\/([\w.-]+)/)
    else { return nil }
    address = "\(server.0)/\(path.0)"
    commands = "git clone \(address).git\ncd \(path.1)\n"
  }

  /// Returns the address of a file or folder on the default branch.
  func address(of path: String) -> String { "\(address)/blob/HEAD/\(path)" }
}
