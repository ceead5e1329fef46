/// Maps each module to its folder. Code that needs a path below `Sources/` asks here.
package enum Layout {
  /// The folder of a module, or of a set of templates or scripts, relative to the package.
  package static func folder(of name: String) -> String { "Sources/\(name)" }
}
