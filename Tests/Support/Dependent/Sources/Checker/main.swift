import Linearizability

var history = History<RegisterModel>()
history.finish(history.call(.write(1), by: 0), with: .done)
history.finish(history.call(.read, by: 1), with: .number(1))
if case .linearizable = LinearizabilityChecker(RegisterModel()).check(history) { print("The history is linearizable") }
