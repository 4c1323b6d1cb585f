import Messages
import Testing
import Units

@testable import JobImport

/// `InteropTests/handlers/test_watch.py` runs wrapped lines under the real cron.
@Suite struct WrappedLineTests {
  private func read(_ crontab: Bytes, flavor: CronFlavor = .debian) -> Import {
    var options = ImportOptions()
    (options.watches, options.flavor) = (true, flavor)
    var result = Import(options)
    result.read(crontab: crontab, path: "tab", format: .user(owner: "ada"))
    result.assignNames()
    return result
  }

  private func wrap(_ result: inout Import, _ crontab: Bytes) -> Bytes {
    result.wrap(
      crontab: crontab, program: "/bin/clusterctl", watched: Set(result.jobs.map(\.job.name)))
  }

  @Test(arguments: [CronFlavor.debian, .cronie])
  func shellGetsTheOriginalCommandAndASecondImportChangesNothing(flavor: CronFlavor) {
    var random = SeededGenerator(seed: 1)
    for _ in 0..<200 {
      let marks = Array(#"\\%''a |""#)
      let field =
        "x" + (0..<8).map { _ in String(marks[Int(random.below(UInt64(marks.count)))]) }.joined()
      let crontab = Bytes("0 2 * * * \(field)\n".utf8)
      var first = read(crontab, flavor: flavor)
      let (wrapped, job) = (wrap(&first, crontab), first.jobs[0].job)
      let line = CrontabCommand(
        String(decoding: wrapped.dropFirst(10).dropLast(), as: UTF8.self), flavor: flavor)
      #expect(ShellText(line.command).commands.map(\.last) == [job.command], "\(field)")
      #expect(line.input == job.input, "\(field)")
      var second = read(wrapped, flavor: flavor)
      #expect(wrap(&second, wrapped) == wrapped && second.jobs.map(\.job) == [job], "\(field)")
    }
  }

  @Test(arguments: [
    ("clusterctl watch own -- /bin/a b", "/bin/a b"),
    (
      "cd /x && /opt/clusterctl --endpoint h:1 watch own --token-file t -- ./a | b",
      "cd /x && ./a | b"
    ),
    ("'/my bin/clusterctl' watch --endpoint h:1 own -- /bin/sh -c 'a; b'%in", "a; b"),
  ])
  func handWrittenWrapperNamesTheJobAndIsKept(field: String, command: String) {
    let crontab = Bytes("@daily \(field)\n".utf8)
    var result = read(crontab)
    #expect(result.jobs.map { [$0.job.name, $0.job.command] } == [["own", command]])
    #expect(wrap(&result, crontab) == crontab)
  }

  @Test func linesThatCannotBeWrappedKeepTheirBytes() {
    let long = "@daily /bin/a " + String(repeating: "b", count: 980)
    let crontab = Bytes("# ".utf8) + [0xFF] + Bytes("\nA=b\nbad\n\(long)\n".utf8)
    var result = read(crontab)
    #expect(wrap(&result, crontab) == crontab)
    #expect(result.warnings.contains { $0.contains("line 4") && $0.contains("into a script") })
  }
}
