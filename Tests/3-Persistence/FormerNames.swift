// Former names of this suite's helpers, which students' own tests may still call.

@available(swift, deprecated: 7, renamed: "LaterLabEvent")
typealias LaterEvent = LaterLabEvent

@available(swift, deprecated: 7, renamed: "LaterLabState")
typealias LaterState = LaterLabState

@available(swift, deprecated: 7, renamed: "LaterLabServer")
typealias LaterServer = LaterLabServer
