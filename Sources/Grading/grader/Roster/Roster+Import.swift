extension Roster {
  /// The columns that an importer needs: who the student is, and the marks with their maximum.
  var importedColumns: [Int] {
    let headings = file.headings
    let identities = columns.identities.map(\.column) + columns.detectedIdentities.map(\.column)
    let needed = headings.indices.filter { column in
      let key = headings[column].key
      switch columns.layout {
      case .canvas:
        return RosterTerms.canvasIdentity.contains(key) || column == 0 && headings[0].canvasAssignment == nil
      // Moodle requires "Last modified (grade)".
      case .moodle: return identities.contains(column) || columns.dates.contains(column)
      case .brightspace: return ["orgdefinedid", "username", "endoflineindicator"].contains(key)
      case .gradescope, .list: return identities.contains(column) || column == columns.assignment
      }
    }
    return Set(needed + result.maximumColumns + [result.index]).sorted()
  }
}
