// A closed-loop load generator for compare.py. It speaks RESP to RaftLabs and gRPC to etcd, and prints JSON.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand"
	"net"
	"os"
	"os/signal"
	"sort"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	pb "go.etcd.io/etcd/etcdserver/etcdserverpb"
	"google.golang.org/grpc"
)

const timeout = 15 * time.Second

type store interface {
	put(key string, value []byte) error
	get(key string) ([]byte, error)
}

type etcd struct{ pb.KVClient }

func (e etcd) put(key string, value []byte) error {
	_, err := e.Put(context.Background(), &pb.PutRequest{Key: []byte(key), Value: value})
	return err
}

// A range request is linearizable by default.
func (e etcd) get(key string) ([]byte, error) {
	reply, err := e.Range(context.Background(), &pb.RangeRequest{Key: []byte(key)})
	if err != nil || len(reply.Kvs) == 0 {
		return nil, err
	}
	return reply.Kvs[0].Value, nil
}

type resp struct {
	net.Conn
	in         *bufio.Reader
	out, value []byte
}

func (r *resp) call(words ...[]byte) ([]byte, error) {
	r.out = fmt.Appendf(r.out[:0], "*%d\r\n", len(words))
	for _, word := range words {
		r.out = append(append(fmt.Appendf(r.out, "$%d\r\n", len(word)), word...), "\r\n"...)
	}
	r.SetDeadline(time.Now().Add(timeout))
	_, err := r.Write(r.out)
	must(err)
	line, err := r.in.ReadSlice('\n')
	must(err)
	text := string(line[1 : len(line)-2])
	if line[0] == '-' {
		return nil, errors.New(text)
	}
	if line[0] != '$' || text == "-1" {
		return nil, nil
	}
	size, _ := strconv.Atoi(text)
	if cap(r.value) < size+2 {
		r.value = make([]byte, size+2)
	}
	_, err = io.ReadFull(r.in, r.value[:size+2])
	return r.value[:size], err
}

func (r *resp) put(key string, value []byte) error {
	_, err := r.call([]byte("SET"), []byte(key), value)
	return err
}

func (r *resp) get(key string) ([]byte, error) { return r.call([]byte("GET"), []byte(key)) }

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}

func main() {
	system := flag.String("system", "", "raft or etcd")
	port := flag.Int("port", 0, "a client port on 127.0.0.1")
	op := flag.String("op", "put", "put or get")
	clients := flag.Int("clients", 1, "concurrent callers")
	size := flag.Int("size", 100, "bytes per value")
	keys := flag.Int64("keys", 64, "distinct keys")
	count := flag.Int64("count", 1<<62, "stop after this many calls")
	seconds := flag.Float64("seconds", 1, "stop after this time, or on SIGTERM")
	flag.Parse()
	if *port == 0 {
		must(errors.New("-port is required"))
	}
	address := fmt.Sprintf("127.0.0.1:%d", *port)
	value := make([]byte, *size)
	rand.New(rand.NewSource(1)).Read(value)
	stores := make([]store, *clients)
	for i := range stores {
		if *system == "raft" {
			connection, err := net.Dial("tcp", address)
			must(err)
			stores[i] = &resp{Conn: connection, in: bufio.NewReaderSize(connection, 8192)}
		} else if i > 0 {
			stores[i] = stores[0] // etcd's callers share a connection, as its users' do
		} else {
			connection, err := grpc.Dial(address, grpc.WithInsecure(), grpc.WithBlock(), grpc.WithTimeout(timeout))
			must(err)
			stores[i] = etcd{pb.NewKVClient(connection)}
		}
	}
	running, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	var next atomic.Int64
	var lock sync.Mutex
	var group sync.WaitGroup
	var times []float64
	failures, lastError, start := 0, "", time.Now()
	for _, s := range stores {
		group.Add(1)
		go func(s store) {
			defer group.Done()
			for time.Since(start).Seconds() < *seconds && running.Err() == nil {
				n := next.Add(1) - 1
				if n >= *count {
					return
				}
				key, began := fmt.Sprintf("key%08d", n%*keys), time.Now()
				var err error
				var got []byte
				if *op == "put" {
					err = s.put(key, value)
				} else if got, err = s.get(key); err == nil && !bytes.Equal(got, value) {
					err = errors.New("wrong value for " + key)
				}
				took := time.Since(began).Seconds() * 1e3
				lock.Lock()
				times = append(times, took)
				if err != nil {
					failures, lastError = failures+1, err.Error()
				}
				lock.Unlock()
			}
		}(s)
	}
	group.Wait()
	elapsed := time.Since(start).Seconds()
	sort.Float64s(times)
	at := func(q float64) float64 { return times[int(q*float64(len(times)-1))] }
	json.NewEncoder(os.Stdout).Encode(map[string]any{"ops": len(times) - failures, "errors": failures,
		"error": lastError, "seconds": elapsed, "p50": at(.5), "p99": at(.99), "max": at(1)})
}
