import { contextBridge, ipcRenderer } from 'electron';
import { type Bridge, CALL_CHANNEL, UPDATE_CHANNEL, type Update } from '../shared/api/ipc';

/** The bridge knows no routes. The main process looks each call up in the route table of its window. */
const bridge: Bridge = {
  call: (route, argument) => ipcRenderer.invoke(CALL_CHANNEL, route, argument),
  onUpdate(listener) {
    ipcRenderer.on(UPDATE_CHANNEL, (_event, route: string, update: Update) => listener(route, update));
  },
};

contextBridge.exposeInMainWorld('kiosk', bridge);
