import TestTraits
import Testing

@testable import Course

@Suite("Opening a web page", .deadline)
struct PageOpenerTests {
  @Test("a Codespace serves the page's folder, because its browser is on another machine")
  func codespace() {
    let text = PageOpener(linuxEnvironment: ["CODESPACES": "true"]).announcement(of: ".build/lab/run.html")
    #expect(text.contains("python3 -m http.server -b 127.0.0.1 -d .build/lab/\n") && text.hasSuffix("run.html."))
  }

  @Test("a desktop opens the file, whose name is quoted for the shell")
  func desktop() {
    #expect(PageOpener.mac.command(for: ".build/lab/run.html") == "open .build/lab/run.html")
    #expect(PageOpener(linuxEnvironment: [:]).command(for: "/a b/$x.html") == "xdg-open '/a b/$x.html'")
  }
}
