import carillon.v1.ExecutionServiceGrpc;
import carillon.v1.ExecutionServiceGrpc.ExecutionServiceBlockingStub;
import carillon.v1.Executions.AwaitExecutionRequest;
import carillon.v1.Executions.EnqueueRequest;
import carillon.v1.Executions.Execution;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.ArrayDeque;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Opens a ticket for each number on standard input, and prints the results: Tickets HOST:PORT,... */
public class Tickets {
  static final ArrayDeque<ExecutionServiceBlockingStub> nodes = new ArrayDeque<>();

  /** Tries the nodes in turn for a minute. All attempts share an idempotency key, so a write happens once. */
  static <T> T call(Function<ExecutionServiceBlockingStub, T> method) throws InterruptedException {
    var headers = new Metadata();
    var ascii = Metadata.ASCII_STRING_MARSHALLER;
    headers.put(Metadata.Key.of("idempotency-key", ascii), UUID.randomUUID().toString());
    headers.put(Metadata.Key.of("idempotency-ttl", ascii), "2m");
    var keyed = MetadataUtils.newAttachHeadersInterceptor(headers);
    for (long start = System.nanoTime(); ; Thread.sleep(100)) {
      try {
        return method.apply(nodes.peek().withInterceptors(keyed).withDeadlineAfter(5, TimeUnit.SECONDS));
      } catch (StatusRuntimeException error) {
        Code code = error.getStatus().getCode();
        // grpc-java reports some broken connections as UNKNOWN.
        boolean retry = code == Code.UNAVAILABLE || code == Code.DEADLINE_EXCEEDED || code == Code.UNKNOWN;
        if (!retry || System.nanoTime() - start > 60e9) throw error;
        nodes.add(nodes.remove());
      }
    }
  }

  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length != 1) throw new IllegalArgumentException("usage: Tickets HOST:PORT,...");
    for (String address : arguments[0].split(",")) {
      var channel = ManagedChannelBuilder.forTarget(address).usePlaintext().build();
      nodes.add(ExecutionServiceGrpc.newBlockingStub(channel));
    }
    for (var input = new Scanner(System.in); input.hasNext(); ) {
      var payload = ByteString.copyFromUtf8("{\"n\":" + input.nextInt() + "}");
      var request = EnqueueRequest.newBuilder().setJob("open-ticket").setPayload(payload).build();
      String id = call(node -> node.enqueue(request)).getExecution();
      var await = AwaitExecutionRequest.newBuilder().setExecution(id).build();
      var execution = Execution.getDefaultInstance();
      while (!execution.hasEndTime()) execution = call(node -> node.awaitExecution(await));
      System.out.println(execution.getState() + " " + execution.getResult().toStringUtf8());
    }
  }
}
