import Console
import Course
import Foundation

/// Builds the programs for one lab of one submission, in a folder that contains nothing of any other submission.
///
/// It calls the compiler directly, with the commands of a `CourseBuild`. Compiling the tests takes longest, so the
/// submission is first compiled with library evolution, where clients depend only on a module's interface. If that
/// matches the reference solution's, the submission is linked with the tests that were compiled for the reference.
/// Otherwise, and after any error, everything is compiled as in `lab test`.
struct LabBuild {
  enum Program: String, CaseIterable {
    /// Hosts the servers for the judge.
    case servers
    /// The tests that call the submitted code, without the hidden ones: the code could print them from its memory.
    case tests
    case hiddenTests
  }

  let folder: URL
  private let modules: LabModules
  private var compiler: CompilerRunner
  /// The modules that replace those of the course's build, each with the folder that has its object file.
  private var replaced: [String: URL] = [:]

  init(of modules: LabModules, in folder: URL, limits: Limits) {
    (self.modules, self.folder) = (modules, folder)
    compiler = CompilerRunner(in: folder, package: modules.package.root, limits: limits)
  }

  /// The path of a program; nil if it was not built.
  func url(of program: Program) -> URL? {
    Folder(folder).exists(program.rawValue) ? folder.appending(path: program.rawValue) : nil
  }

  /// The object files of the submitted code.
  var submittedObjects: [URL] { modules.submitted.map { folder.appending(path: "\($0.module.name).o") } }

  /// Builds programs from the labs' files. The hidden tests are left out if only they do not compile.
  ///
  /// - Parameter reference: the build of the reference solution; nil if this is that build.
  /// - Throws: a `BuildFailure`, or a `MachineFailure`.
  mutating func build(_ programs: [Program], from files: [String: String], reference: LabBuild?) throws {
    for (path, text) in files { try Folder(folder).write(text, to: path) }
    let form = modules.target.lesson.form(of: files)
    if form == .guided {
      do {
        try compileSubmission(withEvolution: true)
        if try reference.map(hasInterface) ?? true {
          for program in programs { try build(program, form, reusing: reference?.folder) }
          return
        }
      } catch BuildFailure.errors {
        // The ordinary build decides whether the code compiles.
      }
    }
    try buildWithoutReuse(programs, from: files, needsHiddenTests: reference == nil)
  }

  /// Like `build`, but compiles everything as `lab test` does.
  mutating func buildWithoutReuse(_ programs: [Program], from files: [String: String], needsHiddenTests: Bool = false)
    throws
  {
    for (path, text) in files { try Folder(folder).write(text, to: path) }
    try compileSubmission(withEvolution: false)
    for program in programs {
      do {
        try build(program, modules.target.lesson.form(of: files), reusing: nil)
      } catch BuildFailure.errors where program == .hiddenTests && !needsHiddenTests {
        // The errors quote hidden tests, so they are discarded.
      }
    }
  }

  // MARK: Compiling

  private func interface(of module: CompilePlan.Module) -> URL {
    folder.appending(path: "\(module.name).package.swiftinterface")
  }

  private func hasInterface(of reference: LabBuild) throws -> Bool {
    try modules.submitted.allSatisfy { _, module in
      guard let expected = try? String(contentsOf: reference.interface(of: module), encoding: .utf8) else {
        return false
      }
      return try ModuleInterface(String(contentsOf: interface(of: module), encoding: .utf8))
        .canReplace(ModuleInterface(expected), for: modules.clientCode())
    }
  }

  private mutating func compileSubmission(withEvolution: Bool) throws {
    replaced = [:]
    for (lesson, module) in modules.submitted {
      let lab = Folder(folder.appending(path: lesson.labFolder))
      try? FileManager.default.removeItem(at: interface(of: module))
      let evolution = [
        "-enable-library-evolution", "-no-verify-emitted-module-interface", "-emit-module-interface",
        "-emit-package-module-interface-path", interface(of: module).path,
      ]
      let sources = lab.files(in: "", endingIn: ".swift").map { lab.url($0).path }
      try compile(module, (withEvolution ? evolution : []) + sources, as: module.name)
      replaced[module.name] = folder
    }
    if let diagnostic = try LinkerCheck(objectFiles: submittedObjects).diagnostic() {
      throw BuildFailure.errors(diagnostic)
    }
  }

  /// Compiles a module into one object file. It can import only the modules that the course's version depends on.
  private mutating func compile(_ module: CompilePlan.Module, _ inputs: [String], as name: String) throws {
    let imports = try Folder(folder).makeFolder("imports-\(UUID().uuidString)")
    var settings = module.settings.filter { $0 != "-warnings-as-errors" }
    for dependency in modules.plan.modules where module.imports.contains(dependency.name) {
      guard let original = dependency.product else { continue }
      let (file, searchPath) = (original.lastPathComponent, original.deletingLastPathComponent().path)
      try FileManager.default.createSymbolicLink(
        at: imports.appending(path: file),
        withDestinationURL: replaced[dependency.name]?.appending(path: file) ?? original)
      settings.replace([searchPath], with: [imports.path])
    }
    // With source information, the compiler would quote whichever file a `#sourceLocation` directive names.
    let options = [
      "-whole-module-optimization", "-no-emit-module-separately-wmo", "-suppress-warnings", "-c",
      "-avoid-emit-module-source-info", "-emit-module-path", folder.appending(path: "\(name).swiftmodule").path,
    ]
    try compiler.run([module.command[0]] + settings + options + inputs, writing: folder.appending(path: "\(name).o"))
  }

  // MARK: Linking

  /// Compiles the rest of a program, or takes it from the folder of another build, and links it.
  private mutating func build(_ program: Program, _ form: Form, reusing other: URL?) throws {
    guard let main = program == .servers ? modules.host : modules.tests,
      let link = program == .servers ? modules.plan.programs[main.name] : modules.plan.tests
    else { throw CommandError.environment("the build plan has no command that links the \(program)") }
    for module in modules.dependents(below: main) where replaced[module.name] == nil {
      if other == nil { try compile(module, module.sources, as: module.name) }
      replaced[module.name] = other ?? folder
    }
    if other == nil {
      let tests = modules.testSources(for: form, withHidden: program == .hiddenTests)
      try compile(main, program == .servers ? main.sources : tests, as: program.rawValue)
    }
    // The other lessons and their tests must not be linked, because submitted code could call them.
    let linked = modules.plan.modules.filter { main.imports.contains($0.name) || $0.isTestEntryPoint }
    let objects = linked.flatMap { module in
      replaced[module.name].map { [$0.appending(path: "\(module.name).o").path] } ?? link.objects.filter(module.owns)
    }
    // The driver writes a list of libraries next to the first object, which must not be in a folder that jobs share.
    let submitted = submittedObjects.map(\.path).filter(objects.contains)
    let ordered = submitted + objects.filter { !submitted.contains($0) }
    let linker = try Toolchain.find().hasLLD ? ["-use-ld=lld"] : []
    try compiler.run(
      link.command.filter { !$0.hasSuffix(".LinkFileList") } + linker + ordered
        + [(other ?? folder).appending(path: "\(program.rawValue).o").path],
      writing: folder.appending(path: program.rawValue))
  }
}
