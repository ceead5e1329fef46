extension ArraySlice<Token> {
  /// Removes the tokens up to the end of a bracket that was just opened, and returns those inside it.
  package mutating func takeEnclosed(by opening: String, _ closing: String) -> Self {
    var depth = 1
    let inside = prefix { token in
      if token == opening { depth += 1 } else if token == closing { depth -= 1 }
      return depth > 0
    }
    self = dropFirst(inside.count + 1)
    return inside
  }

  /// The positions of the tokens that are not inside brackets of any kind.
  var outermostIndices: [Int] {
    var depth = 0
    return indices.filter { index in
      if [")", "]", "}"].contains(self[index].text) { depth -= 1 }
      defer { if ["(", "[", "{"].contains(self[index].text) { depth += 1 } }
      return depth == 0
    }
  }
}
