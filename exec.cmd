@echo off
rem The scripts in package.json begin with "exec", so that on Linux and macOS a signal to npm reaches the program and not a shell.
rem cmd.exe has no such command. It finds this file instead, which runs the rest of the line.
%*
