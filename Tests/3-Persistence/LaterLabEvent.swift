/// An event that changes the persistent state of a later lab's server. The raw values appear in failure messages.
enum LaterLabEvent: String, CaseIterable {
  case vote = "voted in a new term"
  case lead = "elected itself as the only voter"
  case receiveCommands = "stored commands"
  case receiveConfigurations = "stored configurations"
  case overwrite = "replaced its last entry"
  case serveClient = "answered a client as the only voter"
  case commitLater = "appended a command without any effect, and applied it in a later event"
  case changeMembers = "changed the members as the only voter"
  case compactSome = "compacted a part of its log"
  case compactAll = "compacted its whole log into an empty snapshot"
  case install = "replaced its log with a leader's snapshot"
}
