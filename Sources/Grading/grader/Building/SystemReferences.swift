import Console
import Course
import Foundation

/// The functions in a submission's symbol table through which it can reach files, processes or the test harness.
///
/// No lab needs them, and code that writes its own test results normally does. Unlike the source text, the symbols do
/// not depend on how a call is spelled, and an unused import adds none.
struct SystemReferences {
  let names: [String]

  /// The C symbols of the Swift runtime, and those for memory, arithmetic, printing, sleeping and exiting.
  private static var harmless: Regex<Substring> {
    #/
    _*(?:swift|Block|NSConcrete|objc|stack_chk|chkstk|start_|stop_).* | _GLOBAL_OFFSET_TABLE_ | __dso_handle
    | __\w+[dhstx][fi]\d? | mem(?:cpy|move|set|cmp) | bzero | [mc]alloc | malloc_\w+ | free | strlen
    | (?:pow|sqrt|exp2?|log(?:2|10)?|floor|ceil|round|rint|trunc|fmod|fabs|sin|cos)f? | \w*rand(?:om)?(?:48|_uniform)?
    | _*std(?:out|err)p? | f?puts | putchar | fflush | setv?buf | (?:u|nano)?sleep | pause | time | clock(?:_gettime)?
    | exit | abort
    /#
  }

  /// The modules whose Swift symbols are examined. Each name is spelled out in a mangled symbol.
  private static let modules = ["Foundation", "Glibc", "Darwin", "Dispatch"] + harness
  private static let harness = ["LabSuite", "SuiteProtocol", "ServerHost", "Testing"]
  /// The parts of a demangled name that indicate access to files or processes.
  private static let swiftNames =
    [
      "FileManager", "FileHandle.init", "Process.init", "Process.run", "Process.launch", "OutputStream.init",
      "InputStream.init", "DispatchIO", "Bundle", "write(to:", "write(toFile:", "init(contentsOf", "Glibc.open",
      "Glibc.fcntl", "Glibc.ioctl", "Glibc.dprintf", "Darwin.open", "Darwin.fcntl", "Darwin.ioctl",
      "ProcessInfo.environment",
    ] + harness

  /// Classifies C symbols and demangled Swift symbols.
  init(cSymbols: [String], swiftSymbols: [String]) {
    let harmless = Self.harmless
    let swift = swiftSymbols.joined(separator: "\n").replacing("__allocating_", with: "")
    let found = Set(
      cSymbols.filter { $0.wholeMatch(of: harmless) == nil } + Self.swiftNames.filter(swift.containsBytes))
    // Reading the environment is a common way to enable debugging output, and changes no result by itself.
    names = found.isSubset(of: ["getenv", "ProcessInfo.environment"]) ? [] : found.sorted()
  }

  /// Reads the symbols of object files. Definitions count too if they replace a system function.
  init(in objectFiles: [URL]) throws {
    func output(of tool: String, _ arguments: [String]) throws -> [String] {
      guard let text = try ChildProcess.output(of: Toolchain.find().program(tool), arguments) else {
        throw MachineFailure("`\(tool)` could not list the symbols of the compiled code")
      }
      return text.lines.filter { !$0.isEmpty }.map(String.init)
    }
    func symbols(_ kind: String) throws -> [String] {
      try objectFiles.flatMap { try output(of: "llvm-nm", ["--extern-only", "--just-symbol-name", kind, $0.path]) }
        .map { String($0.dropFirst(Self.prefixLength)) }
    }
    let used = try symbols("--undefined-only")
    let defined = try symbols("--defined-only")
    let mangled = used.filter { $0.hasPrefix("$s") && Self.modules.contains(where: $0.containsBytes) }
    let demangled = try stride(from: 0, to: mangled.count, by: 200).flatMap {
      try output(of: "swift-demangle", ["--compact"] + mangled[$0...].prefix(200))
    }
    let system = dlopen(nil, RTLD_LAZY)
    let replacements = defined.filter { !$0.hasPrefix("$s") && dlsym(system, $0) != nil }
    self.init(cSymbols: replacements + used.filter { !$0.hasPrefix("$s") }, swiftSymbols: demangled)
  }

  #if canImport(Darwin)
    /// Mach-O adds an underscore to each symbol.
    private static let prefixLength = 1
  #else
    private static let prefixLength = 0
  #endif

  /// The finding, for the instructor; nil if there is none.
  var remark: String? {
    guard !names.isEmpty else { return nil }
    let shown = names.map { $0.contains("(") ? "\($0)…)" : $0 }.joined(separator: ", ").printable.excerpt(of: 300)
    return "the compiled code refers to \(shown), which no lab needs"
  }
}
