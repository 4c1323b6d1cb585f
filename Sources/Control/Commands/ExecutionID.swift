internal import ArgumentParser
internal import Messages
internal import Units

/// An execution as people name it: a job, for its newest execution; an id; or the end of one.
///
/// A job's name takes precedence, even if it looks like an id: `240001` may be a job's name and
/// also the end of another job's execution. With `…` or `...` in front the text is an id or the end
/// of one, never a name.
enum ExecutionID {
  static let help = ArgumentHelp(
    "A job for its newest execution, an id, or the end of one; with … in front never a job.")

  /// What a text can stand for, in the order in which it is tried.
  struct Reading: Hashable {
    /// A job's name.
    var name: String?
    /// A whole id, as it is printed.
    var id: String?
    /// The end of ids.
    var end: String?

    init(_ text: String) {
      let mark = ["…", "..."].first { text.hasPrefix($0) }
      let isMarked = mark != nil
      let bare = String(text.dropFirst(mark?.count ?? 0))
      let isPlain = bare.utf8.allSatisfy { byte in
        (0x30...0x39).contains(byte) || (0x61...0x7A).contains(byte) || "._-".utf8.contains(byte)
      }
      if !isMarked && !bare.isEmpty && isPlain { name = bare }
      id = RecordID(text: bare)?.text
      // A text with small letters is a name, so that a misspelled one never matches another job's
      // execution.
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
      // A text that cannot be a name is an id. Any other may be the name of a deleted job.
      if reading.name == nil || takesEvents { return id }
      if try await exists(id, on: cluster) { return id }
      throw Problem.noJob(text, "there is neither a job nor an execution '\(text)'")
    }
    guard let end = reading.end else {
      if let name = reading.name {
        throw Problem.noJob(name, "there is no job '\(name)'")
      }
      throw Problem(
        "'\(text)' is no id", hint: "13 characters, or at least the last 3 of them",
        status: .usage)
    }
    return try await whole(end, of: text, reading, on: cluster)
  }

  /// Nil if there is neither a job of that name nor an execution of one. Executions stay when their
  /// job is deleted or its module is disabled.
  private static func newest(of name: String, on cluster: Cluster) async throws -> String? {
    let job: Job
    do {
      job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: name))
      // The cluster also finds a job by its id, which the text may have been.
      guard job.name == name else { return nil }
    } catch let problem as Problem where problem.status == .missing {
      var request = ListExecutionsRequest(pageSize: 1)
      request.filter = "job = \"\(name)\""
      let page: ListExecutionsResponse = try await cluster.read(
        Methods.ExecutionService.listExecutions, request)
      return page.executions.first?.id
    }
    let page: ListExecutionsResponse = try await cluster.read(
      Methods.ExecutionService.listExecutions, ListExecutionsRequest(pageSize: 1, job: name))
    guard let newest = page.executions.first else {
      guard job.lastExecution.isEmpty else {
        throw Problem(
          "job '\(name)' has run, but its executions are gone: retention removed them, or somebody "
            + "deleted them",
          hint: "retention.keep_last, of the job or in the settings, keeps its last runs",
          status: .missing)
      }
      throw Problem(
        "job '\(name)' has no execution yet",
        hint: Reading(name).end.map { "for an execution whose id ends so write …\($0)" },
        status: .missing)
    }
    // One run of a job with a target is the parent of its hosts.
    return newest.host.isEmpty ? newest.id : newest.parent
  }

  private static func exists(_ id: String, on cluster: Cluster) async throws -> Bool {
    do {
      let _: Execution = try await cluster.read(
        Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id, omitPayload: true)
      )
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
      let all = request.pageToken.isEmpty ? "no execution" : "none of the newest \(seen) executions"
      let hint = request.pageToken.isEmpty ? nil : "give the whole id"
      guard reading.name != nil else {
        throw Problem("\(all) ends with '\(end)'", hint: hint, status: .missing)
      }
      throw Problem.noJob(
        text, "there is no job '\(text)', and \(all) ends with '\(end)'", hint: hint)
    }
    guard matches.count == 1 else {
      throw Problem(
        "'\(end)' is the end of \(matches.count) ids",
        hint: "give more of it: \(matches.prefix(3).joined(separator: ", "))", status: .usage)
    }
    return first
  }
}
