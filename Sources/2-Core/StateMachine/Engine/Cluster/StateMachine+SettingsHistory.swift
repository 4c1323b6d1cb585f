import Messages

/// The history of earlier versions of the settings.
extension StateMachine {
  static let maxEarlierSettings: UInt64 = 100

  /// Stores the current settings in the history. Call this before replacing `settings`.
  func keepEarlierSettings(_ output: inout ApplyOutput) {
    output.put(Keys.key(.earlierSettings, settings.number), settings.encoded())
    guard settings.number > StateMachine.maxEarlierSettings else { return }
    output.delete(Keys.key(.earlierSettings, settings.number - StateMachine.maxEarlierSettings))
  }

  func listSettingsHistory(_ request: ListSettingsHistoryRequest) throws(Failure) -> QueryStep {
    let page = try Page(of: "settings", request.pageSize, request.pageToken, "", "", fields: [])
    let current = settings
    let oldest = current.number - min(current.number, StateMachine.maxEarlierSettings)
    // Read one more than the page holds, to find out whether another page follows.
    let numbers = (oldest..<current.number).reversed().filter(page.followsPreviousPage).prefix(
      page.size + 1)
    let run = QueryRun { found throws(Failure) in
      let earlier = found.joined().compactMap { MachineSettings($0.value) }
      var response = ListSettingsHistoryResponse()
      var bytes = 0
      for one in [current] + earlier where page.followsPreviousPage(one.number) {
        if let last = response.settings.last,
          response.settings.count == page.size || bytes > Page.maxBytes
        {
          response.nextPageToken = page.token(last.version)
          break
        }
        response.settings.append(Rendering.settings(one))
        bytes += one.encoded().count
      }
      return .answer(response.encoded())
    }
    guard !numbers.isEmpty else { return run.resume([]) }
    return .read(numbers.map { .get(Keys.key(.earlierSettings, $0)) }, run)
  }
}
