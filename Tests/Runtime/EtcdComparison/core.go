// The equivalent of `lab bench`'s committed entries per CPU second, for Debian's copy of etcd's raft package:
//
//	GO111MODULE=off GOPATH=/usr/share/gocode go run core.go
//
// Three servers share a thread, messages arrive at once and in order, and every proposal has its own bytes. With a
// journal, each server also encodes its entries, computes their CRC-32C, appends them to a file in memory, and compacts
// every 4 MiB, as "durable, lessons 1 to 5" does. Without one, compare with "replicating server".
package main

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"log"
	"runtime"
	"sort"
	"syscall"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

var table = crc32.MakeTable(crc32.Castagnoli)

type server struct {
	*raft.RawNode
	storage      *raft.MemoryStorage
	file         []byte
	applied, due int
}

func cpu() float64 {
	var use syscall.Rusage
	syscall.Getrusage(0, &use)
	return float64(use.Utime.Nano()+use.Stime.Nano()) / 1e9
}

func run(size, inFlight int, journal bool) float64 {
	var servers []*server
	for id := uint64(1); id <= 3; id++ {
		storage := raft.NewMemoryStorage()
		voters := pb.ConfState{Voters: []uint64{1, 2, 3}}
		storage.ApplySnapshot(pb.Snapshot{Metadata: pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: voters}})
		node, _ := raft.NewRawNode(&raft.Config{ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: storage,
			MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 4, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})
		servers = append(servers, &server{RawNode: node, storage: storage})
	}
	round := func() (busy bool) {
		for _, s := range servers {
			if !s.HasReady() {
				continue
			}
			busy = true
			ready := s.Ready()
			s.storage.Append(ready.Entries)
			for i := 0; journal && i < len(ready.Entries); i++ {
				record, _ := ready.Entries[i].Marshal()
				s.file = append(binary.LittleEndian.AppendUint32(s.file, crc32.Checksum(record, table)), record...)
			}
			for _, message := range ready.Messages {
				servers[message.To-1].Step(message)
			}
			s.Advance(ready)
			s.applied += len(ready.CommittedEntries)
			if s.due += len(ready.CommittedEntries) * (size + 16); journal && s.due >= 4<<20 {
				s.storage.Compact(uint64(s.applied))
				s.file, s.due = s.file[:0], 0
			}
		}
		return
	}
	leader, command := servers[0], make([]byte, size)
	for leader.Campaign(); round(); {
	}
	count := 200000
	if count > 1<<28/size {
		count = 1 << 28 / size
	}
	runtime.GC()
	goal, proposed, start := leader.applied+count, leader.applied, cpu()
	for busy := true; busy; busy = round() {
		for ; proposed < goal && proposed < leader.applied+inFlight; proposed++ {
			leader.Propose(append([]byte(nil), command...))
		}
	}
	for _, s := range servers {
		if s.applied < goal-inFlight {
			panic("stalled")
		}
	}
	return float64(count) / (cpu() - start)
}

func main() {
	runtime.GOMAXPROCS(1)
	for _, c := range [][2]int{{16, 1}, {16, 100}, {1 << 10, 10}, {1 << 16, 10}} {
		for _, journal := range []bool{false, true} {
			rates := []float64{run(c[0], c[1], journal), run(c[0], c[1], journal), run(c[0], c[1], journal)}
			sort.Float64s(rates)
			fmt.Printf("%6d B, %3d in flight, journal %-5v %9.0f (%.0f-%.0f)\n", c[0], c[1], journal, rates[1], rates[0], rates[2])
		}
	}
}
