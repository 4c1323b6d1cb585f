import ArgumentParser
import Messages
import Testing

@testable import Control
@testable import ControlMain

/// The words of other tools work or get a hint, and a removed name is rejected with its replacement.
@Suite struct SpellingTests {
  private func words(_ line: String) -> [String] { line.split(separator: " ").map(String.init) }

  @Test(arguments: [
    ("run a --wait", "run a --wait"), ("log a", "logs a"), ("job logs a", "job logs a"),
    ("retry a", "execution requeue a"), ("execution retry a", "execution requeue a"),
    ("execution rerun a", "execution requeue a"),
    ("job pause a", "job disable a"), ("job resume a", "job enable a"), ("jobs ls", "job list"),
    ("flow a", "execution flow a"), ("kill a", "execution cancel a"),
    ("ps --job a", "execution list --state running --job a"),
    ("notifications ls", "notification list"),
    ("-o json get jobs", "job list -o json"), ("get job a", "job get a"),
    ("describe queue a", "queue get a"), ("rm job a -y", "job delete a -y"),
    ("get event types", "event type list"), ("job describe a", "job get a"),
    ("member rm a", "member remove a"), ("cancel operation a", "operation cancel a"),
    ("worker undrain a", "worker drain --undo a"), ("rename job a b", "job rename a b"),
    // `backup` is also an alias of `snapshot`, and values are never translated.
    ("retry backup", "execution requeue backup"), ("job get rm", "job get rm"),
    ("consumer dead-letters stop", "consumer dead-letters stop"), ("access pause", "access pause"),
  ])
  func wordsSelectTheCommand(_ typed: String, _ expected: String) {
    let (path, rest) = CommandPath.resolve(Control.normalized(words(typed)))
    #expect(path.words + rest == words(expected))
  }

  @Test(arguments: [
    ("statsu", "unknown command 'statsu'", "'status'"),
    ("job crate", "unknown command 'job crate'", "'create'"),
    ("secret create a", "unknown command 'secret create'", "secret set NAME"),
    ("flow create a", "unknown command 'flow'", "--step"),
    ("get backup", "unknown command 'get'", "'job get' or 'execution get'"),
    ("run a --shell b", "unknown option '--shell' for 'clusterctl run'", "job update JOB --shell"),
    ("run a --param x=y", "unknown option '--param' for", "write 'x=y' without --param"),
    ("run a --param=x=y", "unknown option '--param' for", "write 'x=y' without --param"),
    ("job create a --comand=b", "unknown option '--comand' for", "did you mean '--command'?"),
    ("job create a --command b --host c", "unknown option '--host' for", "'--on'?"),
    ("job delete a --force", "unknown option '--force' for", "'--yes'?"),
    ("jobs --colour", "unknown option '--colour' for", "see 'clusterctl job list --help'"),
    ("consumer dead-letters a --bogus", "unknown option '--bogus' for", "dead-letters list --help"),
    ("freeze 2h", "unexpected argument", "'--for 2h'"),
    ("freeze 06:00", "unexpected argument", "'--until 06:00'"),
    ("job create a --command echo hello", "unexpected argument", "quote a value"),
    ("job create a --command ls -l", "unknown option '-l'", "quote a value"),
    ("execution list --running", "unknown option", "'--state running'"),
    ("job upgrade --all", "the command 'job upgrade' has been removed", "same defaults"),
    ("notice ls", "the command 'notice' has been removed", "'clusterctl notification'"),
    ("execution refuse a", "the command 'execution refuse' has", "'clusterctl execution reject'"),
    ("job update a --cpu-permille 500", "the option '--cpu-permille' has been removed", "cores"),
    ("job update a --no-inherit-values", "the option '--no-inherit-values' has", "inputs"),
    ("job update a --strict-outputs", "the option '--strict-outputs' has", "inputs"),
    ("job update a --unset-repeat-on-change", "the option '--unset-repeat-on-change' has", "step"),
    ("job update a --cleanup-scope=needs", "the option '--cleanup-scope' has", "undoes"),
    ("job update a --interruption-uses-retry", "the option '--interruption-uses-retry'", "onLost"),
    ("job create a --handler h --exact-integers", "the option '--exact-integers' has", "Number("),
    ("import crontab a --update-defaults", "the option '--update-defaults' has", "--overwrite"),
    ("unfreeze --make-up", "unknown option '--make-up'", "'--run-missed'?"),
    ("release --make-up each", "unknown option '--make-up'", "'--run-missed'?"),
    ("consumer update a --reenter 1", "unknown option '--reenter'", "'--max-reentries'?"),
    ("event type update a --consumers-win", "unknown option", "'--keep-for-consumers'?"),
    ("retry a --failed-only", "unknown option '--failed-only'", "'--failed'?"),
    ("job create a --command b --edition none", "--edition: ", "job create --help"),
    ("job update a --edition 2028", "--edition: ", "job update --help"),
    ("run --edition none -- true", "--edition: ", "run --help"),
    ("job get", "missing expected argument", "see 'clusterctl job get --help'"),
    ("job create a", "the job has nothing to run", "see 'clusterctl job create --help'"),
  ])
  func mistakeGetsAHint(_ typed: String, _ message: String, _ hint: String) async {
    let arguments = Control.normalized(words(typed))
    do {
      _ = try await Clusterctl.asyncParseAsRoot(arguments)
      Issue.record("the command line was accepted")
    } catch {
      #expect(Clusterctl.exitCode(for: error).rawValue == 64)
      let problem = UsageError.problem(arguments, parserText: Clusterctl.message(for: error))
      #expect(
        problem.message.hasPrefix(message) && problem.hint?.contains(hint) == true,
        "\(problem.text)")
    }
  }

  @Test(arguments: [
    ("--cron @daily --tz UTC", "--schedule @daily --zone UTC"), ("--timezone UTC", "--zone UTC"),
    ("--on db1", "--on host=db1"),
  ])
  func flagsMeanTheSame(_ new: String, _ old: String) async throws {
    func job(_ flags: String) async throws -> Job {
      try await JobCreate.asyncParse(words("j --handler h " + flags)).definition()
    }
    let (first, second) = (try await job(new), try await job(old))
    #expect(first == second && first != Job(name: "j", handler: "h"))
  }

  @Test func factorsAndCoresAreNeverReadAsThousandths() async throws {
    func job(_ flags: String) async throws -> Job {
      try await JobCreate.asyncParse(words("j --handler h " + flags)).definition()
    }
    #expect(try await job("--cpu 0.5").resources?.cpuPermille == 500)
    #expect(try await job("--retry-multiplier 1.5").retry?.multiplierPermille == 1_500)
    #expect(try await job("--retry-multiplier 100").retry?.multiplierPermille == 100_000)
    for factor in ["1000", "2000", "100000"] {
      let problem = await #expect(throws: Problem.self) {
        try await job("--retry-multiplier " + factor)
      }
      #expect(problem?.hint?.contains("from 1 to 100") == true)
    }
  }

  @Test(arguments: [("", nil), ("--edition 2027", 2027)] as [(String, UInt32?)])
  func editionIsSentOnlyIfItIsStated(_ flag: String, _ sent: UInt32?) async throws {
    let created = try await JobCreate.asyncParse(words("j --command x \(flag)")).definition()
    #expect(created.edition == sent)
    let update = try await JobUpdate.asyncParse(words("j --queue q \(flag)"))
      .request(for: Job(name: "j", edition: 2027))
    #expect(update.job?.edition == sent && update.updateMask.contains("edition") == (sent != nil))
    let run = try await RunShortcut.asyncParse(words("\(flag) -- true"))
    #expect(try await run.oneOff.request(with: run.command).edition == sent ?? 0)
  }

  @Test func jobIsShownWithoutItsEdition() {
    #expect(JobText.lines(Job(name: "j", edition: 2027)) == JobText.lines(Job(name: "j")))
  }

  @Test(
    arguments: [
      ("0.5", 500), (".25", 250), ("2", 2_000), ("1.001", 1_001), ("4294967.295", 4_294_967_295),
      ("4294968", nil), ("0.0005", nil), ("", nil), (".", nil), ("1.2.3", nil), ("-1", nil),
      ("+1", nil), ("1,5", nil), ("½", nil),
    ] as [(String, UInt64?)])
  func decimalBecomesThousandths(_ text: String, _ value: UInt64?) {
    #expect(Thousandths.parse(text) == value)
    if let value { #expect(Thousandths.parse(Thousandths.text(value)) == value) }
  }

  @Test(
    arguments: [
      ("#1083", 1_083), ("1083", 1_083), ("001", nil), ("1000000000001", nil), ("D80001", nil),
      ("#", nil), ("", nil), ("…1083", nil), ("+1", nil),
    ] as [(String, UInt64?)])
  func traceRecognizesAnOffset(_ text: String, _ offset: UInt64?) {
    #expect(EventTrace.offset(in: text) == offset)
  }

  @Test(arguments: [
    ("", ["j"]), ("ship=", ["ship=j"]), ("ship:", ["ship:build", "ship:test"]),
    ("ship:build,t", ["ship:build,build", "ship:build,test"]),
  ])
  func stepIsCompletedWithJobsAndEarlierSteps(_ prefix: String, _ expected: [String]) {
    let earlier = words("job create f --step build --step test=j:build --step")
    #expect(Completion.stepCandidates(prefix, after: earlier, jobs: ["j"]) == expected)
  }

  @Test func healthSelectsJobsOnlyIfTheClusterReportsIt() throws {
    let jobs = [JobHealth.State.healthy, .failing, .stuck].map { state -> Job in
      var job = Job(name: ChoiceText.name(state))
      job.health = JobHealth(state: state)
      return job
    }
    #expect(try JobList.Health.unhealthy.select(jobs).map(\.name) == ["failing", "stuck"])
    #expect(try JobList.Health.stuck.select(jobs).map(\.name) == ["stuck"])
    #expect(throws: Problem.self) { try JobList.Health.healthy.select([Job(name: "old")]) }
  }

  @Test func settingsAreShownInWords() {
    let job = Job(name: "j", resources: ResourceLimits(memoryBytes: 512 << 20, cpuPermille: 500))
    let consumer = Consumer(
      name: "c", backoff: RetryPolicy(backoff: .fixed, multiplierPermille: 1_500))
    let lines = (JobText.lines(job) + consumer.lines).map { words($0).joined(separator: " ") }
    for line in ["CPU 0.5", "backoff fixed", "backoff multiplier 1.5"] {
      #expect(lines.contains(line))
    }
    #expect(
      lines.contains { $0.hasSuffix("memory 512MiB") } && !lines.contains { $0.contains("_") })
  }
}
