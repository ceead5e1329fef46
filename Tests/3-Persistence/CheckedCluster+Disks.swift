import Checkers
import Simulator
import Vocabulary

extension CheckedCluster {
  /// Configures the faults that a server's simulated disk injects.
  mutating func setDisk(of id: ServerID, _ change: (inout MemoryDisk.Faults) -> Void) {
    var faults = simulation.world.disk(of: id).faults
    change(&faults)
    world { $0.setDiskFaults(faults, of: id) }
  }
}
