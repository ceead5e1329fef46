import TestTraits
import Testing

@testable import author

@Suite("Detecting solutions with changed names", .deadline)
struct NearCopyCheckTests {
  /// The holes whose solution this text copies, if it is a file of a student repository (`Handout.File`).
  private func copiedHoles(in text: String) -> [String] {
    let solution = """
      // hole 5.2: return first
      // A configuration applies at its own index.
      items.last { $0.index <= index }?.configuration ?? first
      // end of hole 5.2
      """
    return NearCopyCheck(of: [solution]).copies(in: Handout.File(path: "Rules.swift", text: text)).map(\.hole)
  }

  @Test(
    "a solution is found despite other names, receivers and line breaks",
    arguments: [
      "configurations.last { $0.index <= index }?.configuration ?? configuration",
      "return self.all.last {\n  // Inclusive.\n  $0.start <= base.index\n}?.configuration ?? initial",
      "Try `changes.last { $0.index <= limit }?.configuration`.",
    ])
  func findsCopy(text: String) { #expect(copiedHoles(in: text) == ["5.2"]) }

  @Test(
    "a fragment, or the same idiom for another purpose, is not a copy",
    arguments: ["items.filter { $0.index <= index }", "frames.first { $0.end <= index }?.title ?? name", "<=", ""])
  func ignoresIdioms(text: String) { #expect(copiedHoles(in: text).isEmpty) }
}
