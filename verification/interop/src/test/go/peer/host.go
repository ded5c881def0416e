package main

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// host holds members for the comparison of libraries. It reads one command a line and answers each with a number, as
// its counterpart in Java does, io.memberlist.research.peers.Host.
type host struct {
	firstPort int
	members   []*memberlist.Memberlist
	traffic   trafficCounters
	received  atomic.Int64
}

func runHost(args []string) int {
	if len(args) != 1 {
		log.Fatal("usage: peer host FIRST-PORT")
	}
	h := &host{firstPort: must(strconv.Atoi(args[0]))}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var command string
		var first, second int
		must(fmt.Sscan(lines.Text()+" 0 0", &command, &first, &second))
		fmt.Println(h.run(command, first, second))
	}
	return 0
}

func (h *host) run(command string, first, second int) int64 {
	switch command {
	case "start":
		for i := first; i < second; i++ {
			h.start(h.firstPort + i)
		}
	case "await":
		for _, member := range h.members {
			for member.NumMembers() != first {
				time.Sleep(2 * time.Millisecond)
			}
		}
	case "fewest":
		fewest := h.members[0].NumMembers()
		for _, member := range h.members {
			if count := member.NumMembers(); count < fewest {
				fewest = count
			}
		}
		return int64(fewest)
	case "sent":
		sent := h.traffic.read()
		return sent.packetBytes + sent.streamBytes
	case "flood":
		return h.flood(first, second)
	case "stop":
		before := readUsage().heap
		for _, member := range h.members {
			member.Shutdown()
		}
		h.members = nil
		time.Sleep(3 * time.Second) // pending timers hold on to stopped members
		return int64(before) - int64(readUsage().heap)
	default:
		log.Fatalf("unknown command %q", command)
	}
	return 0
}

func (h *host) start(port int) {
	config := memberlist.DefaultLANConfig()
	config.Name = fmt.Sprint("n", port)
	config.BindAddr = "127.0.0.1"
	config.Logger = log.New(io.Discard, "", 0)
	config.Delegate = h
	config.Transport = &countingTransport{must(bindTransport(config.BindAddr, port, config.Logger)), &h.traffic}
	member := must(memberlist.Create(config))
	h.members = append(h.members, member)
	if port != h.firstPort {
		must(member.Join([]string{fmt.Sprint("127.0.0.1:", h.firstPort)}))
	}
}

func (h *host) flood(size, count int) int64 {
	message := make([]byte, size)
	must(rand.Read(message))
	h.received.Store(0)
	receiver := h.members[1].LocalNode()
	for range count {
		must(0, h.members[0].SendBestEffort(receiver, message))
	}
	for before := int64(-1); h.received.Load() != before; time.Sleep(200 * time.Millisecond) {
		before = h.received.Load()
	}
	return h.received.Load()
}

func (h *host) NotifyMsg([]byte)                { h.received.Add(1) }
func (h *host) NodeMeta(int) []byte             { return nil }
func (h *host) GetBroadcasts(int, int) [][]byte { return nil }
func (h *host) LocalState(bool) []byte          { return nil }
func (h *host) MergeRemoteState([]byte, bool)   {}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
