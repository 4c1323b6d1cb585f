import Masking
import Messages
import Units

/// `/jobs/NAME/versions`: who changed what in a job, and the form that restores a version.
enum JobVersionPages {
  static func list(_ context: RequestContext) async throws -> Page {
    let job = try await context.job()
    var listing = Listing(context, searching: "name")
    let page: ListJobVersionsResponse = try await listing.read(
      Methods.JobService.listJobVersions,
      ListJobVersionsRequest(job: job.name, pageSize: 20, pageToken: listing.pageToken), context)
    var table = Table(
      "versions",
      [.init("Version", .named), "When", .init("By", .named), .init("Changes", .wide), .actions])
    for revision in page.versions {
      let number = String(revision.version)
      let cause = revision.action.prefix(1).uppercased() + revision.action.dropFirst()
      let note = revision.schedulesRecorded ? "" : " (schedules not recorded)"
      let action: HTML =
        revision.version == job.version
        ? .muted("current")
        : context.over(job).button("Roll back…", (job.link / "rollback").with("to", number))
      table.add(
        number,
        [
          .text(number), .time(revision.createTime), .person(revision.author),
          .text(cause + note) + differences(revision.changes), action,
        ])
    }
    let about: HTML = """
      The last 20 versions of \(HTML.job(job.name)), and older versions whose executions are still \
      stored.
      """
    return Page(
      "Versions of \(job.name)",
      [
        .heading("Versions of \(job.name)", about: about),
        table.html(ifEmpty: "There are no more versions."), listing.pager(page.nextPageToken),
      ])
  }

  static func rollBack(_ context: RequestContext) async throws -> Form {
    let job = try await context.job()
    let page: ListJobVersionsResponse = try await context.read(
      Methods.JobService.listJobVersions, ListJobVersionsRequest(job: job.name, pageSize: 200))
    let choices = page.versions.filter { $0.version != job.version }.map {
      (
        value: "\($0.version)",
        label: "\($0.version): \($0.action)"
          + ($0.author.isEmpty || $0.author.hasPrefix("user:") ? "" : " by \($0.author)")
      )
    }
    let target = Field("to", "Version", .choice(choices), choices.first?.value ?? "")
    var form = Form("Roll back \(job.name)", [target.pinned], context, back: job.link / "versions")
    form.about = """
      The current version is \(job.version). The earlier definition and schedules are restored as a new \
      version. What was paused or disabled by hand stays so.
      """
    if let warning = job.overwriteWarning { form.about += " \(warning)" }
    form.version = job.version
    form.command = CLICommand("job rollback", job.name).option("to", form["to"])
    let request = RollbackJobRequest(job: job.name, version: UInt64(form["to"]) ?? 0)
    try await form.tryOut(context) { _ in
      var dryRun = request
      dryRun.validateOnly = true
      try await context.perform(Methods.JobService.rollbackJob, dryRun)
      let current = try await definition(job.version, of: job, context)
      let old = try await definition(request.version, of: job, context)
      let rollback = old.rollback(from: current)
      let changes = rollback.changes.map { Masker().mask($0) }
      return .warnings(rollback.warnings)
        + (changes.isEmpty ? "<p>The job already has this definition.</p>" : differences(changes))
    }
    return form.submits("Roll back", done: "Rolled back \(job.name).") { values in
      var request = request
      request.expectedVersion = values.version
      try await context.perform(Methods.JobService.rollbackJob, request)
    }
  }

  private static func definition(_ version: UInt64, of job: Job, _ context: RequestContext)
    async throws
    -> JobRevision
  {
    try await context.read(
      Methods.JobService.getJobVersion, GetJobVersionRequest(job: job.name, version: version))
  }

  private static func differences(_ changes: [FieldChange]) -> HTML { .facts(changes.map(\.fact)) }
}

extension FieldChange {
  /// The field's label and its values, whose passwords must already be hidden. Short values are shown on
  /// one line, and longer ones are compared line by line.
  var fact: (label: String, value: HTML?) {
    let isShort = [before, after].allSatisfy { $0.utf8.count <= 80 && !$0.contains("\n") }
    let values: HTML =
      isShort || before == after ? .code(summary()) : Payload.difference(from: before, to: after)
    // In these fields, the rest of the path is a name that the user chose.
    let parts = field.split(separator: ".", maxSplits: 1).map(String.init)
    guard parts.count == 2,
      (Job.passwordMaps.map(\.path) + ["labels", "steps", "schedules"]).contains(parts[0])
    else {
      return (field == "bundle" ? "Module files" : DisplayName.field(field), values)
    }
    return (DisplayName.field(parts[0]), "\(HTML.code(parts[1])): \(values)")
  }
}
