internal import Control
internal import JobImport
internal import Messages
internal import StateMachine
internal import Units

/// Warnings about how the cluster will treat imported jobs.
enum ImportAdvice {
  /// The default of `clusterd worker --slots`.
  private static let defaultSlots = 4

  /// Warns that a worker limits how many commands run at once, which cron does not.
  /// - Parameter cluster: Nil if the import is not connected to a cluster.
  static func slots(of host: String?, on cluster: Cluster?) async -> String {
    let advice =
      "further runs wait for a free slot. Set the number with 'clusterd worker --slots N'"
    let workers = try? await Listing<Worker> { size, token in
      guard let cluster, host != nil else { return ([], "") }
      let page: ListWorkersResponse = try await cluster.read(
        Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: size, pageToken: token))
      return (page.workers, page.nextPageToken)
    }.items
    let count = (workers ?? []).filter { $0.hostLabel == host }.reduce(0) {
      $0 + UInt64($1.capacity)
    }
    guard let host, count > 0 else {
      return
        "a host has \(defaultSlots) slots by default, and each running job takes one; \(advice)"
    }
    return
      "\(host) has \(NumberText.count(count, "slot")), and each running job takes one; \(advice)"
  }

  /// Warns if nobody would learn that the cluster itself has a problem. Returns nothing unless the caller
  /// is an admin, because nobody else can read or change these settings.
  static func monitoring(of cluster: Cluster) async -> [String] {
    let settings: NoticeSettings? = try? await cluster.read(
      Methods.NoticeService.getNoticeSettings, GetNoticeSettingsRequest())
    let page: ListNoticeChannelsResponse? = try? await cluster.read(
      Methods.NoticeService.listNoticeChannels, ListNoticeChannelsRequest(pageSize: 1_000))
    guard let settings, let page else { return [] }
    var warnings: [String] = []
    if settings.operators.isEmpty, !settings.noOperators, !page.channels.contains(where: \.allJobs)
    {
      warnings.append(
        """
        nobody is notified of the cluster's own problems, such as low disk space: use 'clusterctl \
        notification setup --operators ADDRESS'
        """)
    }
    if !settings.hasHeartbeat {
      warnings.append(
        """
        nobody is notified if the whole cluster stops: send a heartbeat to an external monitor with \
        'clusterctl notification setup --heartbeat-url URL'
        """)
    }
    return warnings
  }
}
