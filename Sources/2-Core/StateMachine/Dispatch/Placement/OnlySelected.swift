import Definitions
import Messages

/// A worker with the label `only-selected=true` takes only the work that selects it, so that a new host
/// does not run the jobs that were written for another one.
extension SessionState {
  static let onlySelected = Label("only-selected", "true")

  @inline(__always)
  package func takesOnlySelected(at version: UInt32) -> Bool {
    !labels.isEmpty && version.follows(.onlySelectedWorkers)
      && labels.value(of: Self.onlySelected.key) == Self.onlySelected.value
  }

  /// Whether the worker leaves this work to others. The caller checks that the selectors match.
  package func ignores(_ kind: ReadyIndex.KindName, at version: UInt32) -> Bool {
    takesOnlySelected(at: version) && !kind.selectsEveryWorker
      && kind.requirements?.selectsAddedHosts != true
  }
}

extension ReadyIndex.KindName {
  /// The same work for a search that also considers the workers that take only selected work.
  package var onEveryWorker: Self {
    var kind = self
    kind.selectsEveryWorker = true
    return kind
  }
}
