import CompilerDriver
import Console
import Course
import Foundation

/// Builds the programs for one lab of one submission, in a folder that contains nothing of any other submission.
///
/// Compiling the tests takes longest, so the submission is first compiled with library evolution, where clients depend
/// only on a module's interface. If that matches the reference solution's, the submission is linked with the tests that
/// were compiled for the reference. Otherwise, and after any error, everything is compiled as in `lab test`.
struct LabBuild {
  enum Program: String, CaseIterable {
    /// Hosts the servers for the judge.
    case servers
    /// The tests that call the submitted code, without the hidden ones: the code could print them from its memory.
    case tests
    case hiddenTests
  }

  let folder: Folder
  private let modules: LabModules
  private var compiler: CompilerRunner
  /// The object files of the submitted code.
  private(set) var submittedObjects: [URL] = []

  init(of modules: LabModules, in folder: Folder, limits: Limits) {
    self.modules = modules
    self.folder = folder
    compiler = CompilerRunner(in: folder, sources: modules.shared.package, limits: limits)
  }

  /// The path of a program; nil if it was not built.
  func url(of program: Program) -> URL? { folder.exists(program.rawValue) ? folder.url(program.rawValue) : nil }

  /// The layer with the submitted modules and those that import them.
  private var moduleLayer: Folder { folder.subfolder("modules") }

  /// The layer with a program's main module.
  private func layer(of program: Program) -> Folder { folder.subfolder("main/\(program)") }

  private var layers: ModuleBuild { modules.shared.adding(layers: [moduleLayer]) }

  /// Builds programs from the labs' files. The hidden tests are left out if only they do not compile.
  ///
  /// - Parameter reference: the build of the reference solution; nil if this is that build.
  /// - Throws: a `BuildFailure`, or a `MachineFailure`.
  mutating func build(_ programs: [Program], from files: [String: String], reference: LabBuild?) throws {
    for (path, text) in files { try folder.write(text, to: path) }
    let form = modules.target.lesson.form(of: files)
    if form == .guided {
      do {
        try compileSubmission(withEvolution: true)
        if try reference.map(hasInterface) ?? true {
          for program in programs { try build(program, form, reusing: reference) }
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
    for (path, text) in files { try folder.write(text, to: path) }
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

  private func interface(of module: Module, suffix: String = "package.swiftinterface") -> URL {
    folder.url("\(module.name).\(suffix)")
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
    try moduleLayer.recreate()
    submittedObjects = []
    for (lesson, var module) in modules.submitted {
      let lab = folder.subfolder(lesson.labFolder)
      module.sources = lab.swiftFiles(in: "").map { lab.url($0).path }
      // Package.swift gives a student's code none of the reference solution's settings, and one implicit import.
      module.settings = lesson.name == "Reads" ? ["-Xfrontend", "-import-module", "-Xfrontend", "Format1"] : []
      try? FileManager.default.removeItem(at: interface(of: module))
      let evolution = [
        "-enable-library-evolution", "-no-verify-emitted-module-interface", "-emit-module-interface-path",
        interface(of: module, suffix: "swiftinterface").path, "-emit-package-module-interface-path",
        interface(of: module).path,
      ]
      submittedObjects.append(try compile(module, in: layers, options: withEvolution ? evolution : []))
    }
    if let diagnostic = try LinkerCheck(objectFiles: submittedObjects).diagnostic() {
      throw BuildFailure.errors(diagnostic)
    }
  }

  @discardableResult
  private mutating func compile(_ module: Module, in build: ModuleBuild, options: [String] = []) throws -> URL {
    try build.compile(module, options: ["-suppress-warnings"] + options, with: &compiler)
  }

  /// Compiles the rest of a program, or takes it from another build, and links it.
  private mutating func build(_ program: Program, _ form: Form, reusing other: LabBuild?) throws {
    let main = try program == .servers ? modules.host : modules.tests(for: form, withHidden: program == .hiddenTests)
    let build: ModuleBuild
    if let other {
      build = modules.shared.adding(layers: [moduleLayer, other.layer(of: program), other.moduleLayer])
    } else {
      for module in modules.dependents(below: main) where !layers.hasCompiled(module) {
        try compile(module, in: layers)
      }
      build = layers.adding(layers: [layer(of: program)])
      try compile(main, in: build)
    }
    try build.link(main, to: folder.url(program.rawValue), with: &compiler)
  }
}
