internal import Messages

/// Finds the descendants of a followed execution whose current states have not been sent yet.
struct FlowChanges {
  /// The token of the next page. Empty between two passes.
  private(set) var pageToken = ""
  private var sent: [String: String] = [:]

  mutating func changed(in page: GetFlowResponse) -> [Execution] {
    pageToken = page.nextPageToken
    return page.nodes.compactMap { node in
      guard node.depth > 0, let execution = node.execution, !execution.id.isEmpty else {
        return nil
      }
      let key = ExecutionFollower.key(of: execution)
      return sent.updateValue(key, forKey: execution.id) == key ? nil : execution
    }
  }
}
