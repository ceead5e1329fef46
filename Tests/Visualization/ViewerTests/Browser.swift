import Console
import Course
import CourseTestSupport
import Foundation
import Testing

/// A headless browser that runs test scripts in a page.
///
/// A test's *steps* are JavaScript. They can use `stepRunner`'s helpers, such as `expect(actual, expected, label)`,
/// `click`, `count` and `text`, which take a CSS selector, and `ready`, which waits for a condition.
struct Browser {
  private let program: URL

  /// The limit in real time. The budget of virtual time cannot end a synchronous loop.
  private static let timeLimit = Duration.seconds(240)

  /// Whether the browser tests were asked for. Not every installed browser can run them: a snap cannot read /tmp.
  fileprivate static let isRequested = {
    let environment = ProcessInfo.processInfo.environment
    return environment["RAFTLABS_BROWSER"] == "1"
      || ["RAFTLABS_SITE", "RAFTLABS_PLAY_PAGE"].contains(where: environment.keys.contains)
  }()

  /// The browser that is installed here, or nil.
  static let installed: Browser? = {
    let commands = ["chromium", "chromium-browser", "google-chrome"].compactMap(Toolchain.onPath)
    let macApps = ["Chromium", "Google Chrome"].map { URL(filePath: "/Applications/\($0).app/Contents/MacOS/\($0)") }
    return (commands + macApps).first { FileManager.default.isExecutableFile(atPath: $0.path) }.map(Browser.init)
  }()

  /// Opens a page with a test script appended, and returns its outcome: `passed`, or what went wrong.
  func run(_ steps: String, in page: URL, link: String = "", options extraOptions: [String] = []) throws -> String {
    let folder = FileManager.default.temporaryDirectory.appending(path: "page-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let testPage = folder.appending(path: "test.html")
    let text = try String(contentsOf: page, encoding: .utf8)
      .replacing("<body>", with: "<body><script>\(Self.animationFrames)</script>", maxReplacements: 1)
    try (text + "<script>\(Self.stepRunner.replacing("STEPS", with: steps))</script>")
      .write(to: testPage, atomically: true, encoding: .utf8)
    let output = folder.appending(path: "page.txt")
    let options = [
      "--headless", "--no-sandbox", "--disable-gpu", "--user-data-dir=\(folder.path)/profile", "--dump-dom",
      "--virtual-time-budget=600000", "--window-size=1200,800",
      // Chromium otherwise ignores changes of the URL beyond 200 in ten seconds, which a script can reach.
      "--disable-ipc-flooding-protection",
      // Chromium spends a third of its startup on rendering an address bar that is never shown.
      "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup",
      // The tests need none of its extensions and background services either.
      "--no-first-run", "--disable-extensions", "--disable-component-extensions-with-background-pages",
      "--disable-component-update", "--disable-background-networking", "--disable-sync",
    ]
    let arguments = options + extraOptions + [testPage.absoluteString + link]
    let deadline = SuspendingClock.now + Self.timeLimit
    // Chrome on macOS may keep running after it has printed the page.
    _ = try ChildProcess(program: program, arguments: arguments, output: .stdoutFile(output)).run(while: { _ in
      .now < deadline && (try? String(contentsOf: output, encoding: .utf8))?.hasSuffix("</html>\n") != true
    })
    guard .now < deadline else { return "the browser did not finish within \(Self.timeLimit)" }
    let document = try String(contentsOf: output, encoding: .utf8)
    return document.firstMatch(of: /<title>([^<]*)<\/title>/).map { String($0.1) } ?? "the browser printed no page"
  }

  /// Opens a viewer page with this content, and returns the outcome of the steps.
  func run(_ steps: String, _ content: ViewerPage.Content, link: String = "", options: [String] = []) throws -> String {
    try withCheckout(of: []) { folder in
      try ViewerPage(title: "A run", content: content).write(to: folder.url("run.html"), in: .repository)
      return try run(steps, in: folder.url("run.html"), link: link, options: options)
    }
  }

  /// The browser's time is simulated, and animation frames do not follow it. Timers do.
  private static let animationFrames = """
    requestAnimationFrame = draw => setTimeout(draw, 100);
    cancelAnimationFrame = frame => clearTimeout(frame);
    """

  /// Runs the steps, and writes their outcome into the page's title. An error anywhere in the page fails them.
  private static let stepRunner = """
    const expect = (actual, expected, label) => {
      if (actual !== expected) throw new Error(`${label}: expected ${expected}, found ${actual}`);
    };
    const click = selector =>
      document.querySelector(selector).dispatchEvent(new MouseEvent("click", { bubbles: true }));
    const count = selector => document.querySelectorAll(selector).length;
    const wait = time => new Promise(done => setTimeout(done, time));
    // Waits until the animation has ended.
    const finished = async () => { do await wait(500); while (count(".playing")); };
    // The logs, such as "1* 2+ 3 / 1". An entry with a plus is committed, and with a star its server knows that.
    const mark = cell => cell.matches(".committed") ? "*" : cell.matches(".elsewhere") ? "+" : "";
    const logs = () => [...document.querySelectorAll(".log")].map(row => [...row.querySelectorAll(".entry")]
      .map(cell => cell.firstChild.textContent + mark(cell)).join(" ")).join(" / ");
    const text = selector => document.querySelector(selector).textContent;
    const press = key => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    // The browser's time is simulated, and jumps to the next timer. `ready` polls with messages instead, so that work
    // that takes real time, such as compiling a WebAssembly module, can finish.
    const { port1, port2 } = new MessageChannel();
    const ready = async condition => {
      for (let turn = 0; !condition(); turn += 1) {
        if (turn === 1e7) throw new Error(`timed out waiting for: ${condition}`);
        await new Promise(done => { port1.onmessage = done; port2.postMessage(0); });
      }
    };
    // Keeps the simulated time from running out while steps wait for WebAssembly.
    const inRealTime = async steps => {
      let isDone = false;
      await Promise.all([steps().finally(() => isDone = true), ready(() => isDone)]);
    };
    let problem = null;
    addEventListener("error", event => problem ??= event.message);
    addEventListener("unhandledrejection", event => problem ??= String(event.reason));
    (async () => {
      await ready(() => problem || document.querySelector(".panel h2"));
      STEPS
    })().catch(error => problem ??= error.message).then(() => {
      document.title = problem ?? "passed";
      requestAnimationFrame = () => 0;
    });
    """
}

extension Trait where Self == ConditionTrait {
  /// Marks tests that open pages in `Browser.installed`.
  static var browser: Self {
    guard Browser.isRequested else { return .disabled("set RAFTLABS_BROWSER=1 to run the browser tests") }
    return .enabled(if: Browser.installed != nil, "no Chromium is installed")
  }
}
