internal import ArgumentParser
internal import Messages
internal import Units

/// Resolves the ways to name an execution: a job name for its latest execution, an id, or the end
/// of an id.
///
/// A job name takes precedence, even if it looks like an id: `240001` may be a job's name and also
/// the end of another job's execution id. Text that starts with `…` or `...` is always an id or the
/// end of one.
enum ExecutionID {
  static let help = ArgumentHelp(
    """
    An execution ID, the end of an ID, or a job name for its latest execution. If the end of an ID could \
    be mistaken for a job name, put three dots before it, as in ...D80001.
    """)

  /// The possible meanings of a text, in the order in which they are tried.
  struct Reading: Hashable {
    /// A job's name.
    var name: String?
    /// A complete id in its printed form.
    var id: String?
    /// The suffix of an id.
    var end: String?

    init(_ text: String) {
      let mark = ["…", "..."].first { text.hasPrefix($0) }
      let isMarked = mark != nil
      let bare = String(text.dropFirst(mark?.count ?? 0))
      let isPlain = bare.utf8.allSatisfy { byte in
        (0x30...0x39).contains(byte) || (0x61...0x7A).contains(byte | 0x20)
          || "._-".utf8.contains(byte)
      }
      id = RecordID(text: bare)?.text
      let isOnlyID = id == bare && bare.contains(where: \.isUppercase)
      if !isMarked && !bare.isEmpty && isPlain && !isOnlyID { name = bare }
      // Text with lower-case letters is a name, so that a misspelled name never matches another
      // job's execution.
      let isShort = (3...12).contains(bare.utf8.count)
      if isShort, isMarked || !bare.utf8.contains(where: { (0x61...0x7A).contains($0) }) {
        let padding = String(repeating: "0", count: 13 - bare.utf8.count)
        end = RecordID(text: padding + bare).map { String($0.text.suffix(bare.utf8.count)) }
      }
    }
  }

  /// - Parameter takesEvents: whether the id may be an event's, which is not looked up here.
  static func resolve(
    _ text: String, on cluster: Cluster, takesEvents: Bool = false
  ) async throws -> String {
    let reading = Reading(text)
    if let name = reading.name, let newest = try await newest(of: name, on: cluster) {
      return newest
    }
    if let id = reading.id {
      // Text that cannot be a name is an id. Any other text may be the name of a deleted job.
      if reading.name == nil || takesEvents { return id }
      if try await exists(id, on: cluster) { return id }
      throw Problem.noJob(text, "no job or execution matches '\(text)'")
    }
    guard let end = reading.end else {
      if let name = reading.name {
        throw Problem.noJob(name, "job '\(name)' does not exist")
      }
      throw Problem(
        "invalid execution ID '\(text)'",
        hint: "use the 13-character ID, or at least its last 3 characters",
        status: .usage)
    }
    return try await whole(end, of: text, reading, on: cluster)
  }

  /// Returns nil if there is no job with this name and no execution of such a job. Executions
  /// remain when their job is deleted or its module is disabled.
  private static func newest(of name: String, on cluster: Cluster) async throws -> String? {
    let job: Job
    do {
      job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: name))
      // The cluster also finds a job by its id, but only a name counts here.
      guard job.name == name else { return nil }
    } catch let problem as Problem where problem.status == .missing {
      var request = ListExecutionsRequest(pageSize: 1)
      request.filter = "job = \"\(name)\""
      let page: ListExecutionsResponse = try await cluster.read(
        Methods.ExecutionService.listExecutions, request)
      guard let newest = page.executions.first else { return nil }
      return await newestRun(given: newest, on: cluster)
    }
    let page: ListExecutionsResponse = try await cluster.read(
      Methods.ExecutionService.listExecutions, ListExecutionsRequest(pageSize: 1, job: name))
    guard let newest = page.executions.first else {
      guard job.lastExecution.isEmpty else {
        throw Problem(
          "job '\(name)' has run, but its executions were deleted or removed by retention",
          hint: """
            to keep a job's latest runs, set retention.keep_last on the job (--keep-last) or in \
            the settings
            """,
          status: .missing)
      }
      throw Problem(
        "job '\(name)' has not run yet",
        hint: Reading(name).end.map {
          "if you mean the execution whose id ends with these characters, use …\($0)"
        },
        status: .missing)
    }
    return await newestRun(given: newest, on: cluster)
  }

  /// Returns the newest run of a job, given its newest execution. That execution may be a host, an
  /// item or a command step, and may belong to an older run than one that is still waiting.
  private static func newestRun(given newest: Execution, on cluster: Cluster) async -> String {
    var run = newest
    while !run.parent.isEmpty,
      let parent = try? await cluster.execution(run.parent), parent.job == newest.job
    {
      run = parent
    }
    guard run.id != newest.id else { return run.id }
    var request = ListExecutionsRequest(pageSize: 1)
    request.filter = "job = \"\(newest.job)\" AND parent = \"\""
    let page: ListExecutionsResponse? = try? await cluster.read(
      Methods.ExecutionService.listExecutions, request)
    return max(run.id, page?.executions.first?.id ?? "")
  }

  private static func exists(_ id: String, on cluster: Cluster) async throws -> Bool {
    do {
      _ = try await cluster.execution(id)
      return true
    } catch let problem as Problem where problem.status == .missing { return false }
  }

  private static func whole(
    _ end: String, of text: String, _ reading: Reading, on cluster: Cluster
  ) async throws -> String {
    var request = ListExecutionsRequest(pageSize: 1_000)
    var matches: [String] = []
    var seen = 0
    repeat {
      let page: ListExecutionsResponse = try await cluster.read(
        Methods.ExecutionService.listExecutions, request)
      seen += page.executions.count
      matches += page.executions.map(\.id).filter { $0.hasSuffix(end) }
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty && seen < 10_000
    guard let first = matches.first else {
      let all =
        request.pageToken.isEmpty ? "no execution ID" : "none of the latest \(seen) execution IDs"
      let hint = request.pageToken.isEmpty ? nil : "use the complete ID"
      guard reading.name != nil else {
        throw Problem("\(all) ends with '\(end)'", hint: hint, status: .missing)
      }
      throw Problem.noJob(
        text, "job '\(text)' does not exist, and \(all) ends with '\(end)'", hint: hint)
    }
    guard matches.count == 1 else {
      throw Problem(
        "'\(end)' is ambiguous: \(matches.count) ids end with it",
        hint:
          "use more characters; the matches include \(matches.prefix(3).joined(separator: ", "))",
        status: .usage)
    }
    return first
  }
}

extension Cluster {
  func execution(_ id: String, withPayload: Bool = false) async throws -> Execution {
    let request = GetExecutionRequest(execution: id, omitPayload: !withPayload)
    return try await read(Methods.ExecutionService.getExecution, request)
  }
}
