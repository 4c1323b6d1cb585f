import TestKit
import Testing

/// Runs the commands of `docs/guides/events.md` and `docs/guides/consumers.md`, and checks that the
/// output agrees with the text of those pages.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct EventPageTests {
    /// The expected output of a block: the numbers of the `vm-N` keys in order, and texts that must
    /// appear. The first block starts the cluster, and its output is not checked.
    private typealias Output = (keys: [Int]?, texts: [String])

    @discardableResult
    private func check(_ page: String, _ expected: [Output]) async throws -> [String] {
      let directory = try TemporaryDirectory()
      let parts = try await ManualPage(page).run(in: directory.path, ports: 3, within: .seconds(90))
      try #require(parts.count == expected.count + 2)
      for (part, output) in zip(parts.dropFirst(), expected) {
        let keys = part.matches(of: /vm-(\d)/).compactMap { Int($0.1) }
        #expect(output.keys == nil || keys == output.keys, "\(part)")
        for text in output.texts { #expect(part.contains(text)) }
      }
      return parts
    }

    @Test func events() async throws {
      let parts = try await check(
        "guides/events",
        [
          ([2], []),
          ([4, 4], ["bill  COMPLETED", "key vm-4"]),
          ([1], ["12}"]),
          ([1, 2], ["is delayed until", "cancelled"]),
          ([1, 3, 5], []),
          (nil, ["would replay 2 events", "1 of 1 event", #""key":"vm-2","replayed":true"#]),
          (nil, ["execution.completed", "execution.failed"]),
        ])
      #expect(!parts[2].contains(", started "), "vm-3 started the listener despite its filter")
      #expect(parts[3].matches(of: /sync +(RUNNING|COMPLETED)/).count == 2)
    }

    @Test func consumers() async throws {
      try await check(
        "guides/consumers",
        [
          ([1, 2, 1], ["2 events acknowledged", "vm.resized"]),
          ([2, 2], ["no such rack", "1 of 1"]),
          ([], ["extended the deadline of 1 event", "1 event released"]),
          ([2], [#""event":"vm.moved""#]),
          ([], ["being rebuilt", "4, 0 in flight", "will remove the oldest pending event"]),
          ([], ["created"]),
          ([1], ["PERMISSION_DENIED"]),
        ])
    }
  }
}
