internal import JobImport
internal import Messages
internal import Units

/// Warnings about how the cluster will treat imported jobs.
enum ImportAdvice {
  /// The default of `clusterd worker --slots`.
  private static let defaultSlots = 4

  /// Cron starts any number of commands at once, but a worker does not.
  /// - Parameter cluster: nil if the import has no connection.
  static func slots(of host: String?, on cluster: Cluster?) async -> String {
    let advice = "further runs wait. 'clusterd worker --slots N' sets the number"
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
        "a host has \(defaultSlots) slots by default, one for each job that is running; \(advice)"
    }
    return
      "\(host) has \(NumberText.count(count, "slot")), one for each job that is running; \(advice)"
  }

  /// Nil if the recipients without a domain, such as `root`, are known to get their mail.
  static func mailDomain(for recipients: [String], on cluster: Cluster?) async -> String? {
    guard !recipients.isEmpty else { return nil }
    // Only admins may read the settings.
    let settings: NoticeSettings? = try? await cluster?.read(
      Methods.NoticeService.getNoticeSettings, GetNoticeSettingsRequest())
    guard settings?.mailDomain.isEmpty != false else { return nil }
    let names = recipients.prefix(5).joined(separator: ", ") + (recipients.count > 5 ? ", …" : "")
    return
      "notifications to \(names) wait \(settings == nil ? "unless" : "until") a mail domain is set: "
      + "use 'clusterctl notice setup --mail-domain DOMAIN', or import with --notify ADDRESS"
  }

  /// For a cluster below machine version 10.
  static func olderCluster(_ result: Import) -> [String] {
    [
      "the cluster is not at release 0.4.0 yet, so a run waits for its background processes, output is "
        + "not mailed, only full addresses are notified, and the next import can replace edits. "
        + "After the upgrade, import again with --update-defaults"
    ]
      + result.jobs.filter { !$0.job.successExitCodes.isEmpty }.map {
        "\($0.place): until you import it again after the upgrade, only exit code 0 counts as success"
      }
  }

  static func earlierDefaults(_ merges: [JobMerge]) -> String? {
    let names = merges.filter(\.hasEarlierDefaults).map(\.job.name)
    guard let first = names.first else { return nil }
    return
      "\(first)\(names.count > 1 ? " and \(names.count - 1) more" : ""): an earlier release imported "
      + "the job, so it waits for its background processes or notifies nobody; "
      + "--update-defaults makes it behave like a new import"
  }
}
