import Foundation

/// The way to open a generated page, which is in a folder that editors and file managers hide.
package enum PageOpener {
  case mac, linux
  /// A Codespace or a development container. The browser is on another machine, to which the editor forwards ports.
  case container

  #if os(macOS)
    package static let current = PageOpener.mac
  #else
    package static let current = PageOpener(linuxEnvironment: ProcessInfo.processInfo.environment)
  #endif

  init(linuxEnvironment environment: [String: String]) {
    self = ["CODESPACES", "REMOTE_CONTAINERS"].contains { environment[$0] == "true" } ? .container : .linux
  }

  /// Returns the shell command that opens the page, or that serves its folder.
  package func command(for path: String) -> String {
    let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
    return switch self {
    case .mac: "open \(path.shellWord)"
    case .linux: "xdg-open \(path.shellWord)"
    case .container: "python3 -m http.server -b 127.0.0.1 -d \(folder.shellWord)"
    }
  }

  /// Returns the lines that announce a page.
  package func announcement(of path: String, opening: String = "Open this page in a browser") -> String {
    let last =
      self == .container
      ? "\nThen follow the link that it prints, and choose \(URL(filePath: path).lastPathComponent)." : ""
    return "\(opening): \(path)\n  \(command(for: path))\(last)"
  }
}
