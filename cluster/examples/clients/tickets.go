// Opens a ticket for each number on standard input, and prints the results: tickets HOST:PORT,…
package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	pb "carillon/v1"
)

type node = pb.ExecutionServiceClient

var nodes []node

// call tries the nodes in turn for a minute. All attempts share an idempotency key, so a write happens once.
func call[T any](method func(context.Context, node) (T, error)) T {
	key := make([]byte, 16)
	if _, err := rand.Read(key); err != nil {
		log.Fatal(err)
	}
	keyed := metadata.AppendToOutgoingContext(context.Background(),
		"idempotency-key", fmt.Sprintf("%x", key), "idempotency-ttl", "2m")
	for start := time.Now(); ; time.Sleep(100 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(keyed, 5*time.Second)
		answer, err := method(ctx, nodes[0])
		cancel()
		if err == nil {
			return answer
		}
		code := status.Code(err)
		if code != codes.Unavailable && code != codes.DeadlineExceeded || time.Since(start) > time.Minute {
			log.Fatal(err)
		}
		nodes = append(nodes[1:], nodes[0])
	}
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: tickets HOST:PORT,…")
	}
	for _, address := range strings.Split(os.Args[1], ",") {
		connection, err := grpc.Dial(address, grpc.WithInsecure())
		if err != nil {
			log.Fatal(err)
		}
		nodes = append(nodes, pb.NewExecutionServiceClient(connection))
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		request := &pb.EnqueueRequest{Job: "open-ticket", Payload: []byte(`{"n":` + lines.Text() + `}`)}
		id := call(func(ctx context.Context, n node) (*pb.EnqueueResponse, error) {
			return n.Enqueue(ctx, request)
		}).Execution
		var execution *pb.Execution
		for execution.GetEndTime() == nil {
			execution = call(func(ctx context.Context, n node) (*pb.Execution, error) {
				return n.AwaitExecution(ctx, &pb.AwaitExecutionRequest{Execution: id})
			})
		}
		fmt.Println(execution.State, string(execution.Result))
	}
}
