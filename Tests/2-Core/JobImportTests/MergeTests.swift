import JobImport
import Messages
import Testing
import Units

struct MergeTests {
  private static let backup = "0 2 * * * /usr/local/bin/backup.sh --full"

  /// The job that release 0.3.0 made of `backup`.
  private static var released: Job {
    var job = Job(name: "db1-backup-full-aab59ecd", enabled: true)
    (job.command, job.user) = ("/usr/local/bin/backup.sh --full", "ada")
    (job.schedule, job.zone, job.waitForBackground) = ("0 2 * * *", "Europe/Berlin", true)
    job.environment = [Label("PATH", "/usr/bin:/bin"), Label("SHELL", "/bin/sh")]
    (job.placement, job.labels) = (
      Placement(required: "host = db1"), [Label("import", "db1-user-ada")]
    )
    return job
  }

  private func outcomes(_ merges: [JobMerge]) -> [String] {
    merges.flatMap(\.differences).map { "\($0.field) \($0.outcome.rawValue)" }
  }

  @Test func theFileDecidesOnlyWhatItHasChanged() {
    var cluster = ImportTarget()
    cluster.load("A=1\nB=1\nC=1\n0 1 * * * a")
    (cluster.jobs[0].command, cluster.jobs[0].stopOnError) = ("fixed", false)
    cluster.jobs[0].placement?.required = "host = db2"
    cluster.jobs[0].timeouts?.attempt = .hours(1)
    cluster.jobs[0].environment[0].value = "edit"
    cluster.jobs[0].environment.append(Label("Z", "own"))
    let edited = cluster.jobs
    #expect(cluster.load("A=1\nB=1\nC=1\n0 1 * * * a")[0].mask.isEmpty && cluster.jobs == edited)

    let text = "A=2\nB=2\n5 1 * * * a"
    #expect(
      outcomes(cluster.load(text)) == [
        "command EDIT_KEPT", "placement.required EDIT_KEPT", "schedule CHANGED",
        "environment.A EDIT_REPLACED", "environment.B CHANGED", "environment.C CHANGED",
        "environment.Z EDIT_KEPT",
      ])
    #expect(cluster.jobs[0].environment.map(\.key) == ["A", "B", "PATH", "SHELL", "Z"])
    #expect(cluster.jobs[0].command == "fixed" && cluster.jobs[0].schedule == "5 1 * * *")

    cluster.options.overwrites = true
    cluster.load(text)
    #expect(cluster.jobs.map(\.command) == ["a"] && cluster.jobs[0].timeouts?.attempt == .hours(1))
    #expect(outcomes(cluster.load(text)).isEmpty)
  }

  @Test func aPasswordIsNeitherShownNorRecordedNorBroughtBack() {
    var cluster = ImportTarget()
    cluster.load("PGPASSWORD=winter\n@daily a")
    let shown = cluster.load("PGPASSWORD=summer\n@daily a")[0].differences
    #expect(shown.map { $0.current + $0.imported } == ["******"])
    #expect(!cluster.jobs[0].importRecord.contains("summer"))
    cluster.jobs[0].environment.removeAll { $0.key == "PGPASSWORD" }
    cluster.jobs[0].secrets = [SecretReference(name: "db")]
    cluster.jobs[0].secrets[0].delivery = .environment("PGPASSWORD")
    cluster.load("PGPASSWORD=autumn\n@daily a")
    #expect(cluster.jobs[0].environment.map(\.key) == ["PATH", "SHELL"])
  }

  @Test func theOwnerDoesNotReplaceNamedRecipients() {
    var cluster = ImportTarget()
    let steps: [(text: String, flag: [String], to: [String]?)] = [
      ("", ["a@b.org"], ["a@b.org"]), ("", [], ["a@b.org"]), ("MAILTO=root", [], ["root"]),
      ("MAILTO=''", [], nil), ("", [], ["ada"]),
    ]
    for step in steps {
      #expect(
        cluster.load(step.text + "\n@daily a", notify: step.flag)[0].job.notify?.to == step.to)
    }
  }

  @Test func aReleasedJobKeepsItsNameItsEditsAndItsDefaults() {
    var cluster = ImportTarget()
    cluster.jobs = [Self.released]
    // The upgrade has given it this key.
    cluster.jobs[0].stopOnError = false
    cluster.jobs[0].command = "fixed"
    cluster.jobs[0].placement?.required = "host = db2"
    let fields = [
      "command", "placement.required", "background", "order_group", "notify.to", "notify.on",
    ]
    let before = cluster.jobs[0]
    for mask in [["import_record"], []] as [Set<String>] {
      let merges = cluster.load(Self.backup)
      var job = merges[0].job
      job.importRecord = ""
      #expect(job == before && merges[0].mask == mask)
      #expect(outcomes(merges) == fields.map { "\($0) EDIT_KEPT" })
    }
    cluster.options.overwrites = true
    #expect(outcomes(cluster.load(Self.backup)) == fields.map { "\($0) EDIT_REPLACED" })
    #expect(cluster.jobs[0].keepBackground && cluster.jobs[0].notify?.to == ["ada"])
    #expect(outcomes(cluster.load(Self.backup)).isEmpty)
  }

  /// Returns a cluster with the job of release 0.3.0, and the record that release 0.6.0 gave it.
  private func recordedCluster(notifying addresses: [String]) -> ImportTarget {
    var cluster = ImportTarget()
    cluster.jobs = [Self.released]
    if !addresses.isEmpty { cluster.jobs[0].notify = NotifyPolicy(to: addresses) }
    let mailTo = "MAILTO='\(addresses.joined(separator: ","))'\n"
    let entries = cluster.load(mailTo + Self.backup)[0].job.importRecord.split(separator: " ")
      .filter { !["background=", "order_group=", "notify.on="].contains(where: $0.hasPrefix) }
    var other = ImportTarget()
    let waits = other.load("@daily a &")[0].job.importRecord.split(separator: " ")
      .filter { $0.hasPrefix("background=") }
    cluster.jobs[0].importRecord = (entries + waits).joined(separator: " ") + " @earlier=1"
    return cluster
  }

  @Test(
    arguments: [
      ("", [], []), ("MAILTO=root", [], []), ("MAILTO=a@b.org", ["a@b.org"], ["a@b.org"]),
      ("MAILTO=a@b.org,root", ["a@b.org"], ["a@b.org"]),
      ("MAILTO=c@d.org", ["a@b.org"], ["c@d.org"]),
      ("MAILTO=c@d.org,root", ["a@b.org"], ["c@d.org", "root"]),
    ] as [(String, [String], [String])])
  func aMigratedRecordLetsOnlyTheFileChangeTheJob(
    mailTo: String, before: [String], after: [String]
  ) {
    var cluster = recordedCluster(notifying: before)
    for _ in 0..<2 {
      let merges = cluster.load(mailTo + "\n" + Self.backup)
      let job = merges[0].job
      #expect(job.waitForBackground && !job.keepBackground && job.orderGroup.isEmpty)
      #expect(job.notify == (after.isEmpty ? nil : NotifyPolicy(to: after)))
      #expect(!job.importRecord.contains("@earlier"))
      #expect(outcomes(merges).contains("background EDIT_KEPT"))
    }
  }

  @Test func aRunThatWaitsFromBeforeIsNotStartedByAnImport() {
    var cluster = ImportTarget()
    cluster.jobs = [Self.released]
    (cluster.jobs[0].enabled, cluster.jobs[0].counts) = (false, [Count(name: "WAITING", count: 1)])
    #expect(cluster.load(Self.backup)[0].mask == ["stop_on_error"])
    for overwrites in [true, false] {
      cluster.options.overwrites = overwrites
      let job = cluster.load(Self.backup)[0].job
      #expect(job.keepBackground && job.importRecord.isEmpty)
    }
  }

  @Test func anImportedCommandIsNotStoppedAtItsFirstFailure() throws {
    let result = try Import(service: "ExecStart=/bin/false\nExecStopPost=/bin/true")
    #expect(try (result.all + Import().all).map(\.stopOnError) == [false, false])
    let manifest = ImportManifest.manifests(of: result.jobs)[0]
    #expect(manifest.value(at: "/capabilities/jobs/handlers/0/stopOnError") == .bool(false))
    var cluster = ImportTarget()
    #expect(cluster.load(Self.backup).map(\.job.stopOnError) == [false])
    cluster.jobs[0].stopOnError = true
    #expect(outcomes(cluster.load(Self.backup)) == ["stop_on_error EDIT_KEPT"])
  }

  @Test func anInterruptedImportFinishesItsSchedules() throws {
    var cluster = ImportTarget()
    let text = "RANDOM_DELAY=5\n@daily a"
    cluster.load(text)
    // The job was written, but its schedule was not.
    let second = cluster.load(text)[0]
    #expect(second.scheduleChanges.count == 1)
    cluster.jobs[0].importRecord = try #require(second.finalRecord)
    // Now a schedule without the spread is an operator's edit.
    #expect(outcomes(cluster.load(text)) == ["schedules.default.spread EDIT_KEPT"])
  }

  @Test(arguments: [
    ("0 3 * * 6", true), ("0 3 1 * *", true), ("* * * 1 *", true), ("@weekly", true),
    ("@every 48h", true), ("0 3 * * *", false), ("@daily", false),
  ])
  func aLineCatchesUpOnItsLatestRunHoweverOld(times: String, needsLongWindow: Bool) {
    let window = Import(crontab: "\(times) a").jobs[0].schedules.first?.catchUpWindow
    #expect(window == (needsLongWindow ? .hours(24 * 366) : nil))
  }

  @Test(arguments: [(TimeSpan.hours(24), 1), (.hours(2), 0)])
  func onlyTheDefaultCatchUpWindowIsExtended(stored: TimeSpan, changes: Int) {
    var cluster = ImportTarget()
    cluster.load("@daily a")
    let schedule = Schedule(name: "default", catchUpWindow: stored)
    #expect(cluster.load("@weekly a", schedules: [schedule])[0].scheduleChanges.count == changes)
  }

  @Test func onlyAPausedJobThatReplacesAWorkingOneIsMarked() {
    var cluster = ImportTarget()
    cluster.load("@daily a\n@hourly b\n@hourly c")
    let text = "@daily x\n@hourly c"
    #expect(Import(crontab: text).replacedJobs(among: cluster.jobs) == [nil, nil])
    for index in 0...2 { cluster.jobs[index].enabled = true }
    #expect(Import(crontab: text, host: "db2").replacedJobs(among: cluster.jobs) == [nil, nil])

    let result = Import(crontab: text, stored: cluster.jobs)
    let replaced = result.replacedJobs(among: Array(cluster.jobs[...1]))
    cluster.jobs = zip(result.jobs, replaced).map { JobMerge($0, of: result, replacing: $1).job }
    let records = cluster.load(text).map(\.job.importRecord)
    #expect(records[0].contains(" @replaces=db1-a ") && !records[1].contains("@replaces"))
  }

  @Test func aMovedJobIsRecognizedAndAnotherHostsIsMentioned() {
    var cluster = ImportTarget()
    cluster.load("@daily a\n@daily b")
    var copying = cluster
    #expect(copying.load("@daily a", host: "db2").map(\.job.name) == ["db2-a"])
    #expect(copying.warnings.contains("clusterctl import move db1-user-ada --on db2"))
    for index in 0...1 { cluster.jobs[index].placement?.required = "host = db2" }
    #expect(
      outcomes(cluster.load("@daily a", host: "db2")) == ["order_group CHANGED", "set CHANGED"])
    #expect(cluster.jobs.count == 2 && cluster.warnings.contains("db1-b was moved to this host"))
  }

  @Test func aJobThatLostItsLabelIsFoundAndItsCopyIsNot() {
    var cluster = ImportTarget()
    var copy = cluster.load("@daily a")[0].job
    (copy.name, copy.labels, cluster.jobs[0].labels) = ("copy", [], [])
    cluster.jobs.append(copy)
    let job = cluster.load("@hourly a")[0].job
    #expect(job.name == "db1-a" && job.importSet == "db1-user-ada")
  }

  @Test func onlyNewJobsGetAnOrderGroupUnlessEditsAreOverwritten() {
    var cluster = ImportTarget()
    func groups(_ text: String) -> [String] { cluster.load(text).map(\.job.orderGroup) }
    cluster.load("@daily a")
    // An import before release 0.6.0 recorded no order group.
    cluster.jobs[0].orderGroup = ""
    cluster.jobs[0].importRecord = cluster.jobs[0].importRecord.split(separator: " ")
      .filter { !$0.hasPrefix("order_group=") }.joined(separator: " ")
    for _ in 0..<2 { #expect(groups("@daily a\n@daily b") == ["", "db1-user-ada"]) }
    var moved = cluster
    moved.jobs[0].placement?.required = "host = db2"
    #expect(
      outcomes(moved.load("@daily a", host: "db2")) == ["order_group EDIT_KEPT", "set CHANGED"])
    cluster.options.overwrites = true
    #expect(groups("@daily a\n@daily b") == ["db1-user-ada", "db1-user-ada"])
  }
}
