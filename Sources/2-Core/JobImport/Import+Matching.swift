public import Messages

/// Finds the jobs that earlier imports created from the same lines and timers, and names the new
/// jobs.
extension Import {
  /// Sets the `match` and the name of each job. The order of the lines does not matter.
  /// - Parameters:
  ///   - stored: all jobs in the cluster.
  ///   - reserved: other names that are already taken.
  public mutating func assignNames(among stored: [Job] = [], reserved: Set<String> = []) {
    let (scope, hashedNames) = (JobName.hash(options.scope), Set(jobs.map(\.hashedName)))
    let placement = options.placement?.required ?? ""
    var (own, moved, foreign) = ([Candidate](), [Candidate](), [Candidate]())
    for job in stored.sorted(by: { $0.name < $1.name }) {
      let isHashed = hashedNames.contains(JobName.stem(of: job.name))
      guard isHashed || job.importSet != nil || !job.importRecord.isEmpty else { continue }
      let candidate = Candidate(job)
      let isPlacedHere = (job.placement?.required ?? "") == placement
      let isOwn =
        candidate.record.map { $0[.scope] == scope }
        ?? (isHashed
          || job.name.hasPrefix(options.readablePrefix)
            && (isPlacedHere || sets.contains(candidate.set)))
      if isOwn {
        own.append(candidate)
      } else if isPlacedHere {
        moved.append(candidate)
      } else {
        foreign.append(candidate)
      }
    }

    var matcher = Matcher(jobs)
    let count = moved.count
    matcher.pairSameLines(with: &own)
    matcher.pairEditedLines(with: &own)
    matcher.pairSameLines(with: &moved, inAnySet: true)
    for (index, job) in matcher.matches {
      jobs[index].match = job
      jobs[index].rename(to: job.name)
    }
    name(matcher.open, avoiding: stored, reserved)
    warnOfCopies(matcher.open, own: own, foreign: foreign)
    if moved.count < count { warnOfMovedJobs(moved) }
    skipFoldersThatRunTwice(
      beside: (own + moved).map(\.job).filter { $0.disabled == nil && $0.command.contains("cron.") }
    )
  }

  /// Names the new jobs. If a name is taken, the user is appended if that distinguishes the jobs,
  /// and otherwise a number.
  private mutating func name(_ indices: [Int], avoiding stored: [Job], _ reserved: Set<String>) {
    var users = Dictionary(stored.map { ($0.name, $0.user) }) { $1 }
    let manual = Set(stored.filter { $0.importSet == nil }.map(\.name))
    var numbers: [String: Int] = [:]
    for index in indices {
      let (title, user) = (jobs[index].title, jobs[index].job.user)
      let suffix =
        users[title].map { $0 == user || manual.contains(title) ? "" : JobName.slug(user) } ?? ""
      let stem = suffix.isEmpty ? title : "\(title)-\(suffix)"
      var name = stem
      while users[name] != nil || reserved.contains(name) {
        numbers[stem, default: 1] += 1
        name = JobName.numbered(stem, numbers[stem, default: 1])
      }
      users[name] = user
      jobs[index].rename(to: name)
      if manual.contains(title) {
        warn(
          """
          \(jobs[index].place): a job named \(title) already exists and was not created by an \
          import, so the new job is named \(name)
          """
        )
      }
    }
  }

  private mutating func warnOfCopies(_ new: [Int], own: [Candidate], foreign: [Candidate]) {
    let neighbors = Dictionary(own.map { ($0.identity, $0) }) { first, _ in first }
    let others = Dictionary(grouping: foreign, by: \.identity)
    var counts: [String: Int] = [:]
    for one in new.sorted().map({ jobs[$0] }) {
      if let other = neighbors[one.identity], other.set != one.job.importSet {
        warn(
          "\(one.place): job \(other.job.name), imported from another file, has the same command")
      }
      for set in Set(others[one.identity]?.map(\.set) ?? []) { counts[set, default: 0] += 1 }
    }
    guard let count = counts.values.max() else { return }
    let sets = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map(\.key)
    let more = sets.count > 3 ? " and \(sets.count - 3) more" : ""
    let target = options.scope.isAlphanumeric(or: "._-") ? options.scope : "NAME"
    warn(
      """
      \(count) of the new jobs \(count == 1 ? "duplicates a job" : "duplicate jobs") imported \
      for another host (in \(sets.prefix(3).joined(separator: ", "))\(more)). Once enabled, \
      both copies will run. To move the jobs instead, run 'clusterctl import move \(sets[0]) \
      --on \(target)'
      """)
  }

  /// Warns about jobs that remain in a set whose other jobs this import has taken over.
  private mutating func warnOfMovedJobs(_ left: [Candidate]) {
    let adopted = Set(jobs.compactMap { $0.match?.importSet }).subtracting(sets)
    for one in left where adopted.contains(one.set) {
      warn(
        """
        job \(one.job.name) was moved to this host with the set \(one.set), but is not in the \
        imported files; if it is obsolete, remove it with 'clusterctl job delete'
        """)
    }
  }
}

/// A stored job that may have come from one of the lines, described as it was imported rather than
/// as it is now.
private struct Candidate {
  let job: Job
  let record: ImportRecord?
  var set: String { job.importSet ?? "" }

  init(_ job: Job) { (self.job, record) = (job, ImportRecord(of: job)) }

  var identity: String { record?[.identity] ?? currentIdentity }
  var currentIdentity: String {
    ImportedJob.identity(user: job.user, input: job.input, command: job.command)
  }

  var schedule: String {
    (record.map { $0.entries["schedule"] } ?? ImportRecord.hash(job.schedule)) ?? ""
  }

  /// The schedule, time zone and variables, which distinguish lines that have the same command.
  var signature: String {
    let entries =
      record?.entries
      ?? Dictionary(
        job.environment.map {
          (ImportRecord.key(ofVariable: $0.key), JobName.hash("\"\($0.value)\""))
        }
          + [("zone", JobName.hash(job.zoneInForce))]
      ) { $1 }
    let relevant = entries.filter {
      $0.key == "zone" || $0.key.hasPrefix(ImportRecord.variablePrefix)
    }
    return ([schedule] + relevant.map { "\($0)=\($1)" }.sorted()).joined(separator: " ")
  }
}

/// Pairs lines with jobs in several passes, from the strongest evidence to the weakest.
private struct Matcher {
  private let lines: [ImportedJob]
  /// The unmatched lines, in an order that does not depend on their order in the files.
  private(set) var open: [Int]
  private(set) var matches: [Int: Job] = [:]

  init(_ lines: [ImportedJob]) {
    self.lines = lines
    let keys = lines.map { one in
      let job = one.job
      let parts = [job.command, job.user, job.schedule, job.zone, job.input]
      return (parts + job.environment.map { "\($0.key)=\($0.value)" }).joined(separator: "\0")
    }
    open = lines.indices.sorted { (keys[$0], $0) < (keys[$1], $1) }
  }

  mutating func pairSameLines(with free: inout [Candidate], inAnySet: Bool = false) {
    let identities: [((ImportedJob) -> String, (Candidate) -> String?)] = [
      ({ $0.identity }, { $0.record?[.identity] }),
      ({ $0.hashedName }, { $0.record == nil ? JobName.stem(of: $0.job.name) : nil }),
      // The job has no record, or an operator and the file have made the same edit.
      (
        { Candidate($0.job).currentIdentity },
        { $0.job.importSet == nil ? nil : $0.currentIdentity }
      ),
    ]
    // A line that is identical in every respect has been moved here from another file.
    let likenesses: [(Candidate) -> String] =
      [
        { "\($0.set) \($0.signature)" }, { $0.signature }, { "\($0.set) \($0.schedule)" },
        { $0.set },
      ]
      + (inAnySet ? [{ _ in "" }] : [])
    for likeness in likenesses {
      for (ofLine, ofJob) in identities {
        pair(
          with: &free, { "\(ofLine($0)) \(likeness(Candidate($0.job)))" },
          { job in ofJob(job).map { "\($0) \(likeness(job))" } })
      }
    }
    // The job has lost its set's label.
    pair(with: &free, { $0.identity }, { $0.job.importSet == nil ? $0.record?[.identity] : nil })
    pair(with: &free, { $0.hashedName }, { $0.job.importSet == nil ? $0.job.name : nil })
    // A timer has only one job.
    pair(with: &free, { $0.line == nil ? $0.identity : nil }, { $0.record?[.identity] })
    pair(with: &free, { $0.line == nil ? $0.hashedName : nil }, { $0.job.name })
  }

  /// Pairs a line whose command was edited with the job of a vanished line, if both would get the
  /// same name and the match is unambiguous.
  mutating func pairEditedLines(with free: inout [Candidate]) {
    let likenesses: [(Candidate) -> String] = [{ "\($0.set) \($0.schedule)" }, { $0.set }]
    for likeness in likenesses {
      pair(
        with: &free, onlyIfUnique: true,
        { one in one.origin.map { "\($0) \(likeness(Candidate(one.job)))" } },
        { job in job.record?[.origin].map { "\($0) \(likeness(job))" } })
    }
    // Below machine version 10, a job has a readable name but no record.
    pair(
      with: &free, onlyIfUnique: true,
      { "\($0.title) \($0.job.importSet ?? "") \($0.job.schedule)" },
      { $0.record == nil ? "\($0.job.name) \($0.set) \($0.job.schedule)" : nil })
    pair(
      with: &free, { $0.line == nil ? "\($0.title) \($0.job.importSet ?? "")" : nil },
      { $0.record == nil ? "\($0.job.name) \($0.set)" : nil })
  }

  private mutating func pair(
    with free: inout [Candidate], onlyIfUnique: Bool = false, _ keyOfLine: (ImportedJob) -> String?,
    _ keyOfJob: (Candidate) -> String?
  ) {
    guard !open.isEmpty, !free.isEmpty else { return }
    var candidates: [String: [Int]] = [:]
    for index in free.indices.reversed() {
      if let key = keyOfJob(free[index]) { candidates[key, default: []].append(index) }
    }
    guard !candidates.isEmpty else { return }
    let keys = open.map { keyOfLine(lines[$0]) }
    let counts = Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
    var (taken, left) = (Set<Int>(), [Int]())
    for (line, key) in zip(open, keys) {
      if let key, !onlyIfUnique || counts[key] == 1 && candidates[key]?.count == 1,
        let index = candidates[key]?.popLast()
      {
        matches[line] = free[index].job
        taken.insert(index)
      } else {
        left.append(line)
      }
    }
    open = left
    free = free.indices.filter { !taken.contains($0) }.map { free[$0] }
  }
}
